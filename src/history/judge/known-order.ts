/**
 * Checks whether the order in which a cluster executed the operations of its clients explains all their answers. If so,
 * the history is linearizable, and no search is needed. The order is only a hint: nothing depends on whether the
 * cluster reported it correctly.
 */
import { at } from '../../base/assert.ts';
import { IMPOSSIBLE } from './model.ts';
import type { Answer, Call, Value, ValueModel } from './models.ts';

/** An operation of a client. `callPlace` and `answerPlace` are places in one sequence of all calls and answers. */
export interface OrderedOperation {
  readonly call: Call;
  readonly callPlace: number;
  /** Null if the operation was never answered. */
  readonly answerPlace: number | null;
  readonly answer: Answer;
  /** The log position in the answer. */
  readonly position: number;
  /** Of a read that may return an old value: the lowest position that it may read from; null for other operations. */
  readonly mayReadFrom: number | null;
}

/** An operation took effect at a log position. */
export interface Effect {
  readonly position: number;
  readonly operation: number;
}

interface Step {
  /**
   * The sort key. An entry has twice its log position. A read that is not in the log has the odd number after that of
   * its entry.
   */
  readonly rank: number;
  readonly operation: OrderedOperation;
  readonly isAnswered: boolean;
}

/**
 * Whether `effects` explain all answers. `moreEffects[i]` is how often `operations[i]` may take effect in addition to
 * the effect that was answered, or null if that operation has failed.
 */
export function isExplained(
  operations: readonly OrderedOperation[],
  moreEffects: readonly (number | null)[],
  effects: readonly Effect[],
  model: ValueModel,
): boolean {
  const steps = stepsOf(operations, moreEffects, effects);
  if (steps === null) return false;
  const states = new Map<string, Value>();
  let latestCall = -1;
  for (const { operation, isAnswered } of steps) {
    const { call, answer, callPlace, answerPlace, mayReadFrom, position } = operation;
    const state = model.step(states.get(call.key) ?? null, call, isAnswered ? answer : null, !isAnswered);
    if (state === IMPOSSIBLE) return false;
    states.set(call.key, state);
    // An operation comes after all operations that were answered before it was called.
    if (isAnswered && answerPlace !== null && answerPlace < latestCall) return false;
    if (mayReadFrom === null) latestCall = Math.max(latestCall, callPlace);
    else if (position < mayReadFrom) return false;
  }
  return true;
}

/** The effects in the order of the log. Reads that are not in the log come after the entry from which they read. */
function stepsOf(
  operations: readonly OrderedOperation[],
  moreEffects: readonly (number | null)[],
  effects: readonly Effect[],
): readonly Step[] | null {
  const left = moreEffects.slice();
  const isInLog = operations.map(() => false);
  const steps: Step[] = [];
  for (const { position, operation: number } of effects) {
    const operation = at(operations, number);
    const more = at(left, number);
    if (more === null) return null;
    const isAnswered = operation.position === position && operation.answerPlace !== null;
    if (isAnswered) isInLog[number] = true;
    else if (operation.call.type === 'read') continue;
    else if (more === 0) return null;
    else left[number] = more - 1;
    steps.push({ rank: 2 * position, operation, isAnswered });
  }
  for (let number = 0; number < operations.length; number++) {
    const operation = at(operations, number);
    if (operation.answerPlace === null || isInLog[number] === true) continue;
    if (operation.call.type !== 'read') return null;
    steps.push({ rank: 2 * operation.position + 1, operation, isAnswered: true });
  }
  return steps.sort((one, other) => one.rank - other.rank || one.operation.callPlace - other.operation.callPlace);
}
