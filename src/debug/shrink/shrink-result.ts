/** The result of shrinking, as `shrink --json` prints it. */
import { assert } from '../../base/assert.ts';
import type { Violation } from '../../facts/checker.ts';
import { formatCase, parseCase } from '../../run/cases/case.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { run } from '../../run/run.ts';
import type { ViolatingRun } from '../../run/target.ts';
import { programVersion } from '../../run/version.ts';
import type { System } from '../../system-interface/system.ts';
import { whatHappened } from './happened.ts';
import { type CaseSize, sizeOf } from './measure.ts';
import type { Shrinker } from './shrinker.ts';

/** The size of a case, and the number of events of its run. */
export interface RunSize extends Omit<CaseSize, 'clients'> {
  readonly events: number;
}

export interface ShrinkResult {
  /** Null if the case has no violation. */
  readonly violation: Violation | null;
  /** The size of the original run, including its drawn operations and decisions. */
  readonly before: RunSize | null;
  readonly after: RunSize | null;
  /** The number of cases that were tried. */
  readonly attempts: number;
  /**
   * Whether nothing more can be removed. False if shrinking was interrupted, or if the attempts were used up
   * before.
   */
  readonly complete: boolean;
  readonly case: Case | null;
}

export const NOTHING_TO_SHRINK: ShrinkResult = {
  violation: null,
  before: null,
  after: null,
  attempts: 0,
  complete: true,
  case: null,
};

/** Runs the smallest case again and returns it with its expected result. */
export function shrinkResult(found: ViolatingRun, shrinker: Shrinker, system: System): ShrinkResult {
  shrinker.wrapUp(system);
  const { best, attempts, aim, proposal } = shrinker;
  const { expect: _expect, ...testCase } = best.testCase;
  // The case is formatted and parsed first, so that the result is the same as for the saved file.
  const parsed = parseCase(JSON.parse(formatCase(testCase)), [system]);
  assert(parsed.ok, 'what was shrunk is a Case', parsed);
  const outcome = run(parsed.testCase, system);
  const violation = outcome.violations.find(({ signature }) => signature === aim.target.signature);
  assert(violation !== undefined, 'what was shrunk shows its violation', aim.target.signature);
  const { checker, signature } = violation;
  return {
    violation,
    before: sizeBefore(found, system),
    after: { ...sizeOfRun(best.testCase), events: outcome.events },
    attempts,
    complete: proposal === null,
    case: { ...testCase, programVersion, expect: { digest: outcome.digest, checker, signature } },
  };
}

/** Includes everything that is drawn from the seed. */
function sizeBefore({ testCase, outcome }: ViolatingRun, system: System): RunSize {
  const written = sizeOfRun(testCase);
  const { requests, decisions } = whatHappened(testCase, system);
  const isDrawn = testCase.choices.fallback === 'seeded';
  return {
    ...written,
    operations: written.operations + requests.length,
    decisions: isDrawn ? Object.keys(decisions).length : written.decisions,
    events: outcome.events,
  };
}

function sizeOfRun(testCase: Case): Omit<RunSize, 'events'> {
  const { faults, operations, nodes, decisions } = sizeOf(testCase);
  return { faults, operations, nodes, decisions };
}
