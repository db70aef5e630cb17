/**
 * Changes a case so that its run is the same up to a given event and different afterwards, either by other
 * random decisions or by an additional fault. The results are ordinary cases, which can be saved and
 * replayed.
 */
import type { FaultAction } from '../../kernel/plan.ts';
import type { Micros } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';

export { reseededFrom } from '../../run/reseed.ts';

/**
 * Adds a fault at `atUs`. Everything up to and including this microsecond stays the same, and then the fault
 * is injected. If several faults have the same time, the last added one is injected last.
 */
export function withFault({ expect: _, plan, ...rest }: Case, atUs: Micros, action: FaultAction): Case {
  return { ...rest, plan: { ...plan, faults: [...plan.faults, { ...action, at: atUs }] } };
}

/**
 * Returns a case that runs to the end of its plan in spite of violations. The run stays the same up to the
 * event at which it ended before.
 */
export function withoutStop({ expect: _, ...rest }: Case): Case {
  return { ...rest, stopAt: 'end' };
}
