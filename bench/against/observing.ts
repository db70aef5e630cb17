/**
 * Compares what observing and checking cost in two versions: the time of an event with all checkers, minus its time
 * without any. The runs are those of the default profile with five nodes. Four processes run alternately, one with and
 * one without checkers for each version. The arguments are the folders of the compiled versions, the older one first.
 */
import { type Measured, MeasuredVersion, median, WARM_UP_EVENTS } from '../support/measured-version.ts';

const PROCESSES = 5;
const ROUNDS = 41;
const SEEDS = 10;

/** The nanoseconds of an event. */
interface Costs {
  readonly checked: number;
  readonly bare: number;
}

/** One version in two processes. */
class Pair {
  private readonly checked: MeasuredVersion;
  private readonly bare: MeasuredVersion;

  constructor(folder: string) {
    this.checked = new MeasuredVersion(folder, folder);
    this.bare = new MeasuredVersion(folder, folder);
  }

  async warmUp(): Promise<void> {
    for (let events = 0, from = 1_000_000; events < WARM_UP_EVENTS; from += SEEDS) {
      events += (await this.run(from))[0].events;
    }
  }

  async costs(from: number): Promise<Costs> {
    const [checked, bare] = await this.run(from);
    return { checked: (1e9 * checked.seconds) / checked.events, bare: (1e9 * bare.seconds) / bare.events };
  }

  stop(): void {
    this.checked.stop();
    this.bare.stop();
  }

  private async run(from: number): Promise<readonly [Measured, Measured]> {
    const checked = await this.checked.do({ type: 'checked', from, seeds: SEEDS });
    const bare = await this.bare.do({ type: 'bare', from, answers: checked.answers ?? [] });
    if (bare.events !== checked.events) throw new Error(`the runs from seed ${from} on differ without checkers`);
    return [checked, bare];
  }
}

const [older = '', newer = ''] = process.argv.slice(2);
const ratios: number[] = [];
for (let attempt = 1; attempt <= PROCESSES; attempt++) {
  const pairs = [new Pair(older), new Pair(newer)] as const;
  await Promise.all(pairs.map((pair) => pair.warmUp()));
  const [before, after]: [Costs[], Costs[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    before.push(await pairs[0].costs(round * SEEDS));
    after.push(await pairs[1].costs(round * SEEDS));
  }
  for (const pair of pairs) pair.stop();
  const ratio = observing(after) / observing(before);
  ratios.push(ratio);
  print(`observing and checking: ${described(before)} before, ${described(after)} after, ratio ${ratio.toFixed(2)}`);
}
print(`time for observing and checking, new/old, median of ${PROCESSES}: ${median(ratios).toFixed(2)}`);

/**
 * The machine changes its speed. The medians of two versions could come from a fast and a slow round, so this is a
 * mean.
 */
function observing(rounds: readonly Costs[]): number {
  return mean(rounds.map(({ checked, bare }) => checked - bare));
}

function described(rounds: readonly Costs[]): string {
  return `${observing(rounds).toFixed(0)} of ${mean(rounds.map(({ checked }) => checked)).toFixed(0)} ns`;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
