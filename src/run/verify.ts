/** Checks that a run is deterministic: runs a case twice and compares the two runs event by event. */
import type { System } from '../system-interface/system.ts';
import type { Case } from './cases/case-type.ts';
import { type Difference, EventLog } from './event-log.ts';
import { type Outcome, run } from './run.ts';

export interface Verification {
  readonly deterministic: boolean;
  readonly firstDifference: Difference | null;
  /** The outcome of the first run. */
  readonly outcome: Outcome;
}

export function verify(testCase: Case, system: System): Verification {
  const [first, second] = [new EventLog(system.narrate), new EventLog(system.narrate)];
  const outcome = run(testCase, system, [first.watch]);
  const again = run(testCase, system, [second.watch]);
  const firstDifference = first.difference(second) ?? first.hiddenDifference(outcome, again);
  return { deterministic: firstDifference === null, firstDifference, outcome };
}
