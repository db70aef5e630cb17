/**
 * Treats the results of some operations as unknown. Such an operation is *doubted*. If it cannot change the
 * state, it is ignored. Otherwise it may have taken effect or not. This allows more orders, so if there is
 * still no valid one, the recorded history has a violation.
 */
import { at } from '../../base/assert.ts';
import type { History, Operation } from './history.ts';
import type { Model } from './model.ts';

/** Whether each operation is doubted. Null if none is. */
export type Doubted = readonly boolean[] | null;

/**
 * Doubted operations may take effect only between their call and their answer. They become open operations
 * that still have an answer event.
 */
export function inTheirTime<State, Input, Output>(
  history: History<Input, Output>,
  doubted: Doubted,
  model: Model<State, Input, Output>,
): History<Input, Output> {
  if (doubted === null) return history;
  const operations = opened(history, doubted);
  return {
    operations,
    events: history.events.filter((event) => {
      const number = event < 0 ? ~event : event;
      return !at(doubted, number) || !isRead(at(operations, number), model);
    }),
  };
}

/**
 * Doubted operations may take effect at any time after their call. This is for levels that ignore real time.
 */
export function atAnyLaterTime<Input, Output>(
  history: History<Input, Output>,
  doubted: Doubted,
): History<Input, Output> {
  if (doubted === null) return history;
  const events = history.events.filter((event) => event >= 0 || !at(doubted, ~event));
  return { operations: opened(history, doubted), events };
}

function opened<Input, Output>(
  { operations }: History<Input, Output>,
  doubted: readonly boolean[],
): readonly Operation<Input, Output>[] {
  return operations.map((operation, number) =>
    at(doubted, number) ? { ...operation, output: null, isOpen: true, answer: null } : operation,
  );
}

function isRead<State, Input, Output>(
  { input, output, isOpen }: Operation<Input, Output>,
  model: Model<State, Input, Output>,
): boolean {
  const guard = model.guard?.(input, output, isOpen) ?? null;
  return guard !== null && guard.leaves === undefined;
}
