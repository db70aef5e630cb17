/**
 * Checks whether the order in which a cluster executed the operations of its clients explains all their answers. If so, the
 * history is linearizable, and no search is needed. The order is only a hint: nothing depends on whether the cluster reported
 * it correctly.
 */
import { at } from '../../base/assert.ts';
import { IMPOSSIBLE } from './model.ts';
import type { Answer, Call, Value, ValueModel } from './models.ts';

/** An operation of a client. `calledAt` and `answeredAt` are positions in one sequence of all calls and answers. */
export interface OrderedOperation {
  readonly call: Call;
  readonly calledAt: number;
  /** Infinity if the operation was never answered. */
  readonly answeredAt: number;
  readonly answer: Answer;
  /** The log position in the answer. */
  readonly position: number;
  /** How often the operation may take effect in addition to the effect that was answered. */
  readonly moreEffects: number;
  /** Of a read that may return an old value: the lowest position that it may read from; null for other operations. */
  readonly mayReadFrom: number | null;
}

/** An operation took effect at a log position. */
export interface Effect {
  readonly position: number;
  readonly operation: number;
}

interface Step extends Effect {
  readonly isAnswered: boolean;
}

export function isExplained(
  operations: readonly (OrderedOperation | null)[], effects: readonly Effect[], model: ValueModel,
): boolean {
  const steps = stepsOf(operations, effects);
  if (steps === null) return false;
  const states = new Map<string, Value>();
  let latestCall = -1;
  for (const { operation: number, isAnswered } of steps) {
    const operation = at(operations, number);
    if (operation === null) return false;
    const { call, answer, calledAt, answeredAt, mayReadFrom, position } = operation;
    const state = model.step(states.get(call.key) ?? null, call, isAnswered ? answer : null, !isAnswered);
    if (state === IMPOSSIBLE) return false;
    states.set(call.key, state);
    // An operation comes after all operations that were answered before it was called.
    if (isAnswered && answeredAt < latestCall) return false;
    if (mayReadFrom === null) latestCall = Math.max(latestCall, calledAt);
    else if (position < mayReadFrom) return false;
  }
  return true;
}

/** The effects in the order of the log. Reads that are not in the log come after the entry from which they read. */
function stepsOf(operations: readonly (OrderedOperation | null)[], effects: readonly Effect[]): readonly Step[] | null {
  const left = operations.map((operation) => operation?.moreEffects ?? 0);
  const isInLog = operations.map(() => false);
  const steps: Step[] = [];
  for (const { position, operation: number } of effects) {
    const operation = at(operations, number);
    if (operation === null) return null;
    const isAnswered = operation.position === position && operation.answeredAt < Infinity;
    if (isAnswered) isInLog[number] = true;
    else if (operation.call.type === 'read') continue;
    else if (at(left, number) === 0) return null;
    else left[number] = at(left, number) - 1;
    steps.push({ position, operation: number, isAnswered });
  }
  for (let number = 0; number < operations.length; number++) {
    const operation = at(operations, number);
    if (operation === null || operation.answeredAt === Infinity || isInLog[number] === true) continue;
    if (operation.call.type !== 'read') return null;
    steps.push({ position: operation.position + READ_LATER, operation: number, isAnswered: true });
  }
  return steps.sort((one, other) => one.position - other.position || calledAt(operations, one) - calledAt(operations, other));
}

/** Positions are whole numbers. */
const READ_LATER = 0.5;

function calledAt(operations: readonly (OrderedOperation | null)[], { operation }: Step): number {
  return operations[operation]?.calledAt ?? 0;
}
