/**
 * Measures the speed of the simulator on one thread: events per second with faults and all checkers, the same
 * relative to the event queue alone, and a fault-free cluster for comparison with other simulators and with
 * etcd/raft. Prints figures, and checks nothing.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { measure } from 'mitata';
import { EventQueue } from '../src/base/event-queue.ts';
import type { Case } from '../src/run/cases/case-type.ts';
import { run } from '../src/run/run.ts';
import { raftSystem } from '../src/systems/raft/system.ts';
import { calmCase, chaosCase, repeated, restartingCase } from './support/plans.ts';
import { countCase, withoutCheckers } from './support/run-bare.ts';

const WARM_UP_SEEDS = 150;
const SEEDS = 400;
const ROUNDS = 5;
const ETCD_ROUNDS = 15;
const LARGER_SEEDS = 100;
const LONGER = 30;
const PAIRS = 1_000;
const IDLE_SECONDS = 2_000;
const LOADED_SECONDS = 200;
const RESTART_SECONDS = [10, 100, 300];

await chaos();
larger();
calm();
restarts();

async function chaos(): Promise<void> {
  for (let seed = 1; seed <= WARM_UP_SEEDS; seed++) run(chaosCase(seed), raftSystem);
  const cases = seeds(SEEDS).map((seed) => chaosCase(seed));
  const checked = median(() => perEvent(cases.map((testCase) => () => run(testCase, raftSystem).events)));
  const bareRuns = cases.map(withoutCheckers);
  const bare = median(() => perEvent(bareRuns));
  const depth = mean(seeds(20).map((seed) => countCase(chaosCase(seed)).meanDepth));
  const queue = await pushAndPop(Math.round(depth));
  const events = cases.map((testCase) => run(testCase, raftSystem).events).sort((a, b) => a - b);

  print('the default profile, five nodes, one thread, all checkers on');
  print(`  ${rate(checked)} events/s (${checked.toFixed(0)} ns an event), without checkers ${rate(bare)}`);
  print(`  observing and checking: ${(checked - bare).toFixed(0)} ns an event`);
  print(
    `  a bare push and pop at the mean depth of ${depth.toFixed(0)}: ${queue.toFixed(0)} ns, so an event costs ` +
      `${(checked / queue).toFixed(1)} times that`,
  );
  print(`  events in a run: median ${events[SEEDS >> 1] ?? 0}, longest ${events[SEEDS - 1] ?? 0}`);
}

/** Compares the cost of an event in larger runs with that in the usual run of the same seed. */
function larger(): void {
  const kinds = {
    'nine nodes': (seed: number) => chaosCase(seed, 9),
    [`a chaos that is repeated ${LONGER} times`]: (seed: number) => repeated(chaosCase(seed), LONGER),
  };
  const costOf = (testCase: Case): number => perEvent([() => run(testCase, raftSystem).events]);
  print(`the time of an event, relative to the usual run of the same seed, over ${LARGER_SEEDS} seeds`);
  for (const [name, caseOf] of Object.entries(kinds)) {
    const ratios = seeds(LARGER_SEEDS)
      .map((seed) => costOf(caseOf(seed)) / costOf(chaosCase(seed)))
      .sort((a, b) => a - b);
    const percentile = (percent: number): string =>
      (ratios[Math.ceil((LARGER_SEEDS * percent) / 100) - 1] ?? NaN).toFixed(2);
    print(`  ${name}: median ${percentile(50)}, 90th percentile ${percentile(90)}, highest ${percentile(100)}`);
  }
}

function calm(): void {
  const [idle, loaded] = [calmCase(IDLE_SECONDS, 0), calmCase(LOADED_SECONDS, 100)];
  const { messages } = countCase(loaded);
  const hasEtcd = etcdRate() !== null;
  for (const checkers of [true, false]) {
    const runner = (testCase: Case) => (checkers ? () => run(testCase, raftSystem) : withoutCheckers(testCase));
    const [runIdle, runLoaded] = [runner(idle), runner(loaded)];
    const idleSeconds = median(() => secondsOf(runIdle));
    const loadedSeconds = median(() => secondsOf(runLoaded));
    print(`a calm cluster of five, checkers ${checkers ? 'on' : 'off'}`);
    print(`  idle: ${whole(IDLE_SECONDS / idleSeconds)} virtual seconds a second`);
    print(
      `  at 100 requests a second: ${whole(messages / loadedSeconds)} messages delivered a second, ` +
        `${whole(LOADED_SECONDS / loadedSeconds)} virtual seconds a second`,
    );
    if (!hasEtcd) continue;
    // The machine changes its speed, so the two run alternately.
    const ratio = median(() => messages / secondsOf(runLoaded) / (etcdRate() ?? NaN), ETCD_ROUNDS);
    print(`  ${ratio.toFixed(2)} times as many as a bare loop around etcd/raft in Go, median of ${ETCD_ROUNDS} pairs`);
  }
}

function secondsOf(go: () => unknown): number {
  const start = performance.now();
  go();
  return (performance.now() - start) / 1000;
}

/**
 * The messages per second of etcd/raft in a bare loop. Null if Go is not installed, or its packages can't be loaded.
 */
function etcdRate(): number | null {
  const { status, stdout } = spawnSync('go', ['run', '.'], { cwd: join('bench', 'etcd'), encoding: 'utf8' });
  return status === 0 ? Number(stdout) : null;
}

/**
 * Measures runs with many restarts. At each restart, the node reads its complete journal, or the last
 * snapshot and the records after it.
 */
function restarts(): void {
  print('five nodes at 100 requests a second, a restart every half second, checkers on: events/s');
  for (const snapshotEntries of [0, 200]) {
    const figures = RESTART_SECONDS.map((seconds) => {
      const nanoseconds = median(() => {
        const start = performance.now();
        const { events } = run(restartingCase(seconds, snapshotEntries), raftSystem);
        return ((performance.now() - start) * 1e6) / events;
      });
      return `${rate(nanoseconds)} over ${seconds} virtual seconds`;
    });
    print(
      `  ${snapshotEntries === 0 ? 'without snapshots' : `a snapshot every ${snapshotEntries} entries`}: ` +
        figures.join(', '),
    );
  }
}

/** Returns the average time per event over all runs, in nanoseconds. Each run returns its number of events. */
function perEvent(runs: readonly (() => number)[]): number {
  let total = 0;
  const start = performance.now();
  for (const go of runs) total += go();
  return ((performance.now() - start) * 1e6) / total;
}

/** Returns the median time in nanoseconds for one push and one pop with `depth` items in the queue. */
async function pushAndPop(depth: number): Promise<number> {
  const queue = new EventQueue<null>();
  let spread = 12345;
  const next = (): number => (spread = (Math.imul(spread, 1103515245) + 12345) >>> 8) % 100_000;
  for (let i = 0; i < depth; i++) queue.push(next(), 0, null);
  const { p50 } = await measure(() => {
    for (let i = 0; i < PAIRS; i++) queue.push((queue.pop()?.timeUs ?? 0) + next(), 0, null);
  });
  return p50 / PAIRS;
}

function seeds(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}

function median(measureOnce: () => number, rounds = ROUNDS): number {
  const sorted = Array.from({ length: rounds }, measureOnce).sort((a, b) => a - b);
  return sorted[rounds >> 1] ?? 0;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function rate(nanoseconds: number): string {
  return whole(1e9 / nanoseconds);
}

function whole(value: number): string {
  return Math.round(value).toLocaleString('en');
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
