/**
 * Compares the events per second of two versions: the default profile on one thread, with all checkers. First, both
 * run the plans of the older version, and then each runs its own. The versions run alternately, each in its own
 * process. A new pair of processes is started ten times, because the compiler of V8 does not produce equally fast code
 * each time. The arguments are the folders of the compiled versions, the older one first.
 */
import { MeasuredVersion, median, type Plans } from '../support/measured-version.ts';

const PAIRS = 10;
const ROUNDS = 41;
const SEEDS = 15;

const [older = '', newer = ''] = process.argv.slice(2);
const ratios: { readonly [plans in Plans]: number[] } = { older: [], own: [] };
for (let attempt = 1; attempt <= PAIRS; attempt++) {
  const versions = [new MeasuredVersion(older, older), new MeasuredVersion(newer, older)] as const;
  for (const plans of ['older', 'own'] as const) {
    await Promise.all(versions.map((version) => version.warmUp(plans)));
    ratios[plans].push(await compare(versions, plans));
  }
  for (const version of versions) version.stop();
}
print(`events per second, new/old, median of ${PAIRS} pairs:`);
print(`  the same plans: ${median(ratios.older).toFixed(2)}`);
print(`  each version with its own plans: ${median(ratios.own).toFixed(2)}`);

async function compare(versions: readonly [MeasuredVersion, MeasuredVersion], plans: Plans): Promise<number> {
  const rates: [number, number][] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const rate = async (version: MeasuredVersion): Promise<number> => {
      const { events, seconds } = await version.do({ type: 'run', from: round * SEEDS, seeds: SEEDS, plans });
      return events / seconds;
    };
    rates.push([await rate(versions[0]), await rate(versions[1])]);
  }
  const [before, after] = [median(rates.map(([one]) => one)), median(rates.map(([, other]) => other))];
  const ratio = median(rates.map(([one, other]) => other / one));
  print(
    `${plans === 'own' ? 'own plans ' : 'same plans'}: ` +
      `${whole(before)} events/s before, ${whole(after)} after, ratio ${ratio.toFixed(2)}`,
  );
  return ratio;
}

function whole(value: number): string {
  return Math.round(value).toLocaleString('en');
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
