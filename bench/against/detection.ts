/**
 * Compares how soon two versions find the mutants that both have: the events and the processor time until a
 * run shows the damage (a violation of class `outcome` or `client`). The versions take turns, each in its own
 * process, and start-up does not count. The arguments are the folders of the compiled versions, the older one
 * first. Environment variables change the defaults: MUTANTS=a,b TRIALS=20.
 */
import { availableParallelism } from 'node:os';
import { geometricMean, lowerMedian, type Measured, MeasuredVersion } from '../support/measured-version.ts';

/** The most seeds of a trial. A trial that finds nothing counts with all of them. */
const SEEDS = 1000;

interface Row {
  readonly mutant: string;
  /** Medians of the older and the newer version. */
  readonly events: readonly [number, number];
  readonly seconds: readonly [number, number];
  readonly missed: readonly [number, number];
}

const [older = '', newer = ''] = process.argv.slice(2);
const trials = Number(process.env['TRIALS'] ?? 20);
const open = await mutantsOfBoth();
const rows: Row[] = [];

print(`${trials} trials of up to ${SEEDS} seeds; medians, the older version first`);
print(
  `${'mutant'.padEnd(26)}${'events'.padStart(22)}${'ratio'.padStart(7)}` +
    `${'processor ms'.padStart(18)}${'ratio'.padStart(7)}`,
);
await Promise.all(Array.from({ length: Math.max(1, availableParallelism()) }, work));
print(
  `\ngeometric means over ${rows.length} mutants, new/old: ` +
    `events ${ratio('events').toFixed(3)}, processor time ${ratio('seconds').toFixed(3)}`,
);

async function mutantsOfBoth(): Promise<string[]> {
  const [before = [], after = []] = await Promise.all(
    [older, newer].map(async (folder) => {
      const version = new MeasuredVersion(folder, older);
      const { mutants } = await version.do({ type: 'mutants' });
      version.stop();
      return mutants;
    }),
  );
  const wanted = process.env['MUTANTS']?.split(',') ?? before;
  return before.filter((id) => after.includes(id) && wanted.includes(id));
}

/** Measures one mutant after the other, until none is left. */
async function work(): Promise<void> {
  const versions = [new MeasuredVersion(older, older), new MeasuredVersion(newer, older)] as const;
  for (const version of versions) await version.warmUp();
  for (let mutant = open.shift(); mutant !== undefined; mutant = open.shift()) {
    const row = await compare(mutant, versions);
    rows.push(row);
    print(`${mutant.padEnd(26)}${columns(row.events, 1, 22)}${columns(row.seconds, 1000, 18)}${missed(row)}`);
  }
  for (const version of versions) version.stop();
}

async function compare(mutant: string, versions: readonly [MeasuredVersion, MeasuredVersion]): Promise<Row> {
  const found: [Measured[], Measured[]] = [[], []];
  for (let trial = 0; trial < trials; trial++) {
    for (const i of [0, 1] as const) {
      found[i].push(await versions[i].do({ type: 'search', mutant, from: trial * SEEDS, seeds: SEEDS }));
    }
  }
  const both = (figure: (all: readonly Measured[]) => number): readonly [number, number] => [
    figure(found[0]),
    figure(found[1]),
  ];
  return {
    mutant,
    events: both((all) => lowerMedian(all.map(({ events }) => events))),
    seconds: both((all) => lowerMedian(all.map(({ seconds }) => seconds))),
    missed: both((all) => all.filter(({ isFound }) => !isFound).length),
  };
}

function columns([before, after]: readonly [number, number], scale: number, width: number): string {
  const whole = (value: number): string => Math.round(value * scale).toLocaleString('en');
  return `${whole(before)} ${whole(after)}`.padStart(width) + (after / before).toFixed(2).padStart(7);
}

function missed({ missed: [before, after] }: Row): string {
  return before + after === 0 ? '' : `  trials that found nothing: ${before} ${after}`;
}

function ratio(figure: 'events' | 'seconds'): number {
  return geometricMean(rows.map(({ [figure]: [before, after] }) => after / before));
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
