/**
 * Measures the cost of storing a campaign: the processor time compared with that of the runs, and the size
 * and reading time of a store with a million results. Prints figures, and checks nothing.
 */
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { storedSummary } from '../src/campaign/engine/out-folder/summary.ts';
import { settingsOf, subjectOf } from '../src/campaign/engine/prepare.ts';
import type { CampaignRequest } from '../src/campaign/engine/request.ts';
import { CampaignFold, type SeedResult } from '../src/campaign/results/fold.ts';
import { Store } from '../src/campaign/store/store.ts';
import { runBatch } from '../src/campaign/workers/batch.ts';
import { packageCommandLine } from '../src/io/invocation.ts';
import { WHOLE_PROCESS } from '../src/loading/whole-process.ts';

const SEEDS = 3000;
/** The number of results that a worker returns at once. */
const BATCH = 15;
const MANY = 1_000_000;

const request: CampaignRequest = {
  seeds: SEEDS,
  seconds: undefined,
  from: 0,
  guided: false,
  shard: undefined,
  mutant: undefined,
  profile: undefined,
  nodes: undefined,
  stopAt: 'rule',
  stopOnFirst: false,
  out: '',
  continues: false,
  html: false,
  force: false,
  known: undefined,
  shrinkAttempts: undefined,
  system: undefined,
  commandLine: packageCommandLine,
  queue: undefined,
  jobs: 1,
};

const subject = await subjectOf(request, WHOLE_PROCESS);
const { results, seconds: runSeconds } = timed(() => run());
const folder = mkdtempSync(join(tmpdir(), 'whitewater-bench-'));
try {
  costs(results, runSeconds);
  size(results);
} finally {
  rmSync(folder, { recursive: true });
}

function run(): { readonly results: readonly SeedResult[] } {
  const spec = {
    source: subject.source,
    profile: subject.profile.name,
    stopAt: 'rule',
    swarm: {},
    measures: true,
  } as const;
  return runBatch({ spec, from: 0, count: SEEDS }, subject.system);
}

function costs(all: readonly SeedResult[], runs: number): void {
  const foldOnly = timed(() => {
    fold(all, SEEDS, null);
    return {};
  }).seconds;
  const store = new Store(join(folder, 'costs'), 'create');
  const stored = timed(() => {
    fold(all, SEEDS, store);
    return {};
  }).seconds;
  store.close();
  const cost = stored - foldOnly;
  print(
    `${SEEDS} seeds of the default profile, committed ${BATCH} at a time: ` +
      `storing took ${((1e6 * cost) / SEEDS).toFixed(0)} us of processor time a seed, ` +
      `${((100 * cost) / runs).toFixed(2)} % of what running it took`,
  );
}

/** Measures a store with many results. Each run has one unique situation, unlike real runs. */
function size(all: readonly SeedResult[]): void {
  const store = new Store(join(folder, 'size'), 'create');
  const { seconds } = timed(() => {
    fold(all, MANY, store);
    return {};
  });
  store.close();
  const bytes = statSync(store.file).size;
  const again = new Store(store.folder, 'read');
  const place = { out: store.folder, commandLine: packageCommandLine };
  const read = timed(() => ({ summary: storedSummary(again.read(1, { forSummary: true }), place) }));
  print(
    `${MANY.toLocaleString('en')} outcomes: ${(bytes / 1e6).toFixed(0)} MB, written in ${seconds.toFixed(0)} s, ` +
      `read for show in ${read.seconds.toFixed(2)} s ` +
      `(${read.summary.seeds.toLocaleString('en')} seeds, digest ${read.summary.digest})`,
  );
}

/** Adds up `count` results by repeating the given ones. Stores them if `store` is not null. */
function fold(all: readonly SeedResult[], count: number, store: Store | null): void {
  const whole = new CampaignFold(0);
  const writer = store?.begin(settingsOf({ ...request, seeds: count }, subject));
  for (let seed = 0; seed < count; seed++) {
    const result = all[seed % all.length];
    if (result?.type !== 'ran') throw new Error('every seed runs');
    const next = {
      ...result,
      seed,
      states: count === MANY ? [...(result.states ?? []), seed + 1] : (result.states ?? []),
    };
    whole.add(next);
    writer?.note(next, whole, false);
    const isLast = seed === count - 1;
    if (seed % BATCH === BATCH - 1 || isLast) {
      writer?.commit(whole, { seedsOver: isLast, stopped: false, wallSeconds: 1 });
    }
  }
  writer?.end('ended', 0, null);
}

/** Measures the processor time of the whole process, including its other threads. */
function timed<Result extends object>(body: () => Result): Result & { readonly seconds: number } {
  const before = process.cpuUsage();
  const result = body();
  const { user, system } = process.cpuUsage(before);
  return { ...result, seconds: (user + system) / 1e6 };
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
