/** Classifies the steps of an explanation, so that a summary can leave out ordinary ones. */
import type { Happening } from '../../kernel/trace.ts';
import type { Hints } from './cause-search.ts';
import type { ShownStep } from './shown-steps.ts';

/**
 * - `violation`: the event of the violation, or an event that it contradicts
 * - `fault`: a fault or its effect, such as a crash or a lost message
 * - `turningPoint`: created a condition for later steps, such as a new leader or a committed entry
 * - `timeout`: a node sends something after a timeout. The cause is only when the timer was set.
 */
export type StepKind = 'violation' | 'fault' | 'turningPoint' | 'timeout' | 'ordinary';

/** `seeds` are the event of the violation and the events that it contradicts. */
export function kindOf(
  { traced, cause }: ShownStep,
  seeds: ReadonlySet<number>,
  { background, answersNeed = [] }: Hints,
): StepKind {
  if (cause === null) return 'fault';
  if (seeds.has(traced.event)) return 'violation';
  if (traced.happenings.some(({ type }) => FAULTS.includes(type))) return 'fault';
  const [first] = traced.happenings;
  if (first?.type === 'stepped' && first.event.type === 'timer' && first.changes.length === 0) return 'timeout';
  const conditions = [...background, ...answersNeed];
  const isCondition = cause.items.some(
    (item) => item.type === 'change' && conditions.includes(item.aspect.split('/')[0] ?? ''),
  );
  return isCondition ? 'turningPoint' : 'ordinary';
}

const FAULTS: readonly Happening['type'][] = ['fault', 'crashed', 'diskFailed', 'booted'];
