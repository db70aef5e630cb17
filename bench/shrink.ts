/**
 * Measures how small failing cases become, and how long this takes. For each mutant, it shrinks the first
 * seeds that fail with an outcome or client violation. It then replays the shrunk case from its JSON, and
 * runs the generated scenario with and without the mutant. Finally, it compares five shrunk cases with
 * scenarios written by hand. Prints tables, and checks nothing. Environment variables change the defaults:
 * MUTANTS=a,b SEEDS=1 (failing seeds for each mutant) JOBS=2 ATTEMPTS=30000.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CASES, type CasesTask, type CaseTrial } from '../src/campaign/workers/case-trials.ts';
import { WorkerPool } from '../src/campaign/workers/pool.ts';
import { shrinkingOf } from '../src/campaign/workers/shrink-on-pool.ts';
import { playScenario } from '../src/debug/scenario/scenario.ts';
import { cutBehind } from '../src/debug/shrink/conversation.ts';
import { type ShrinkResult, shrinkResult } from '../src/debug/shrink/shrink-result.ts';
import { loadScenario } from '../src/loading/scenario-files.ts';
import { scenarioSource } from '../src/report/source/scenario-source.ts';
import { formatCase, parseCase } from '../src/run/cases/case.ts';
import type { Case } from '../src/run/cases/case-type.ts';
import { findProfile } from '../src/run/plans/profile.ts';
import { drawCase } from '../src/run/plans/swarm.ts';
import { run } from '../src/run/run.ts';
import { findTarget, type ViolatingRun } from '../src/run/target.ts';
import { findVariant } from '../src/system-interface/variants.ts';
import { raftSystem } from '../src/systems/raft/system.ts';

/** The search for a failing seed ends after this many seeds. */
const MOST_SEEDS = 4000;
const HAND_MADE = [
  ['commit-prior-term', 'figure-8'],
  ['vote-not-persisted', 'double-vote-after-a-crash'],
  ['single-no-term-commit', 'membership-bug-two-adds'],
  ['ack-before-sync', 'acknowledgement-waits-for-the-disk'],
  ['read-no-quorum', 'minority-leader-cannot-serve-reads'],
] as const;

const mutants = process.env['MUTANTS']?.split(',') ?? raftSystem.mutants.map(({ id }) => id);
const seedsOfEach = Number(process.env['SEEDS'] ?? 1);
const jobs = Number(process.env['JOBS'] ?? 2);
const attempts = Number(process.env['ATTEMPTS'] ?? 30_000);

interface Row {
  readonly mutant: string;
  readonly seed: number;
  readonly result: ShrinkResult;
  readonly seconds: number;
  /** Whether the case, read back from its JSON, has the expected digest. */
  readonly replays: boolean;
  /** Whether the generated scenario fails with the same violation under the mutant, and passes without it. */
  readonly plays: boolean;
}

const folder = mkdtempSync(join(tmpdir(), 'whitewater-bench-'));
const pool = new WorkerPool(CASES, { jobs, source: null, warn: print });
const rows: Row[] = [];
print(
  `${'mutant'.padEnd(25)}${'seed'.padStart(5)}   ${'events'.padEnd(16)}${'nodes'.padStart(6)}${'faults'.padStart(8)}` +
    `${'operations'.padStart(12)}${'decisions'.padStart(11)}${'in all'.padStart(8)}` +
    `${'attempts'.padStart(10)}${'seconds'.padStart(9)}`,
);
try {
  for (const mutant of mutants) {
    let from = 0;
    for (let nth = 0; nth < seedsOfEach; nth++) {
      const failing = firstDamage(mutant, from);
      if (failing === null) {
        print(`${mutant.padEnd(25)} no damage within ${MOST_SEEDS} seeds`);
        break;
      }
      from = failing.seed + 1;
      const row = await shrinkSeed(mutant, failing, pool);
      rows.push(row);
      tell(row);
    }
  }
  summary();
  await besideHandMade();
} finally {
  await pool.close();
  rmSync(folder, { recursive: true, force: true });
}

function firstDamage(mutant: string, from: number): { readonly seed: number; readonly found: ViolatingRun } | null {
  const profile = findProfile(raftSystem, findVariant(raftSystem, mutant)?.profile);
  for (let seed = from; profile !== undefined && seed < from + MOST_SEEDS; seed++) {
    const found = findTarget(drawCase(raftSystem, profile, seed, 'outcome', { mutant }), raftSystem);
    if (found !== null && found.violation.class !== 'rule') return { seed, found };
  }
  return null;
}

async function shrinkSeed(
  mutant: string,
  { seed, found }: { readonly seed: number; readonly found: ViolatingRun },
  workers: WorkerPool<CasesTask, CaseTrial>,
): Promise<Row> {
  const startMs = performance.now();
  const shrinking = shrinkingOf(found, raftSystem, { type: 'name', name: 'raft' }, attempts);
  await shrinking.run(workers, () => false);
  const result = shrinkResult(found, shrinking.shrinker, raftSystem);
  const seconds = (performance.now() - startMs) / 1000;
  return { mutant, seed, result, seconds, replays: replays(result), plays: await plays(mutant, result) };
}

function replays({ case: small }: ShrinkResult): boolean {
  if (small === null) return false;
  const parsed = parseCase(JSON.parse(formatCase(small)), [raftSystem]);
  return parsed.ok && run(parsed.testCase, raftSystem).digest === small.expect?.digest;
}

async function plays(mutant: string, { case: small, violation }: ShrinkResult): Promise<boolean> {
  if (small === null || violation === null) return false;
  const source = scenarioSource(small, raftSystem, violation, { name: mutant });
  if (!source.ok) {
    print(`${mutant}: no script: ${source.reason}`);
    return false;
  }
  const file = join(folder, `${mutant}.ts`);
  writeFileSync(file, source.text);
  const { scenario } = await loadScenario(file);
  const broken = playScenario(scenario, { mutant });
  const isShown = broken.violations.some(({ signature }) => signature === violation.signature);
  return isShown && playScenario(scenario).passed;
}

function sizeOfAll({ after }: ShrinkResult): number {
  return after === null ? Infinity : after.faults + after.operations + after.decisions;
}

function tell({ mutant, seed, result, seconds, replays: again, plays: scripted }: Row): void {
  const { before, after } = result;
  const events = `${before?.events ?? 0} → ${after?.events ?? 0}`;
  print(
    `${mutant.padEnd(25)}${String(seed).padStart(5)}   ${events.padEnd(16)}${String(after?.nodes).padStart(6)}` +
      `${String(after?.faults).padStart(8)}${String(after?.operations).padStart(12)}` +
      `${String(after?.decisions).padStart(11)}${String(sizeOfAll(result)).padStart(8)}` +
      `${String(result.attempts).padStart(10)}${seconds.toFixed(1).padStart(9)}` +
      `${again ? '' : '  DOES NOT REPLAY'}${scripted ? '' : '  NO SCRIPT'}${result.complete ? '' : '  unfinished'}`,
  );
}

function summary(): void {
  const count = (is: (row: Row) => boolean): string => `${rows.filter(is).length} of ${rows.length}`;
  print(
    `\n${rows.length} failing seeds; median size beyond calm ${median(rows.map(({ result }) => sizeOfAll(result)))}, ` +
      (`median ${median(rows.map(({ seconds }) => seconds)).toFixed(1)} s, ` +
        `longest ${Math.max(...rows.map(({ seconds }) => seconds)).toFixed(1)} s on ${jobs} workers`),
  );
  print(
    `at most 12 beyond calm: ${count(({ result }) => sizeOfAll(result) <= 12)}; ` +
      `replayed to the same digest: ${count((row) => row.replays)}; ` +
      (`script fails with the bug and passes without: ${count((row) => row.plays)}; ` +
        `came to their end: ${count(({ result }) => result.complete)}`),
  );
}

/**
 * Compares shrunk cases with scenarios written by hand. In the latter, each delivery of a message is a
 * separate action, so their size is printed with and without deliveries.
 */
async function besideHandMade(): Promise<void> {
  print(
    `\n${'mutant'.padEnd(25)}${'shrunk'.padStart(8)}${'by hand'.padStart(9)}` +
      `${'without deliveries'.padStart(20)}   script`,
  );
  for (const [mutant, name] of HAND_MADE) {
    const row = rows.find((each) => each.mutant === mutant);
    const own = await handMade(mutant, name);
    if (row === undefined || own === null) continue;
    const all = own.plan.faults.length + Object.keys(own.choices.overrides).length;
    const deliveries = own.plan.faults.filter(({ type }) => type === 'deliver').length;
    print(
      `${mutant.padEnd(25)}${String(sizeOfAll(row.result)).padStart(8)}${String(all).padStart(9)}` +
        `${String(all - deliveries).padStart(20)}   ${name}`,
    );
  }
}

/** Returns the case of the scenario up to its first violation of the class outcome or client. */
async function handMade(mutant: string, name: string): Promise<Case | null> {
  const { scenario } = await loadScenario(join('scenarios', `${name}.ts`));
  for (const { case: played, violations } of playScenario(scenario, { mutant }).clusters) {
    const violation = violations.find((each) => each.class !== 'rule');
    if (violation !== undefined) {
      return cutBehind({ testCase: played, timeUs: violation.timeUs, event: violation.event }).testCase;
    }
  }
  return null;
}

function median(values: readonly number[]): number {
  return [...values].sort((one, other) => one - other)[Math.floor((values.length - 1) / 2)] ?? Infinity;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
