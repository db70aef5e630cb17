/**
 * Decides whether operations have a valid order, with the fastest method that works. A short search settles
 * most histories. If it does not, and the values show which operation left each state, `clusters.ts` decides
 * without a search. Otherwise a search continues until the bounds are reached. The results of some operations
 * can be treated as unknown (`doubt.ts`).
 */
import { at } from '../../base/assert.ts';
import { decideByClusters } from './clusters.ts';
import { compile, type Compiled } from './compile.ts';
import { atAnyLaterTime, type Doubted, inTheirTime } from './doubt.ts';
import type { History, Operation } from './history.ts';
import type { Level } from './judgement.ts';
import { compileWhole } from './keyed-machine.ts';
import { constraintsOf, isAcrossKeys } from './levels.ts';
import { type Model, modelOfKey } from './model.ts';
import { partsOf } from './parts.ts';
import type { Bounds, Constraints } from './problem.ts';
import { findOrder, type SearchResult } from './search.ts';
import { type Freshness, withStaleReads } from './stale-reads.ts';

export interface Decision {
  readonly verdict: 'ok' | 'violation' | 'unknown';
  /** The bound that was reached, if the verdict is `unknown`. */
  readonly reason: 'steps' | 'memory' | null;
  /** Operations that are sufficient for the violation, if they are known. */
  readonly suspects: readonly number[] | null;
  readonly steps: number;
}

/** A part of a history that can be judged by itself, once or several times. */
export interface Question<Input = unknown, Output = unknown> {
  /** Null if the question covers all keys, or if the model has no keys. */
  readonly key: string | number | null;
  readonly history: History<Input, Output>;
  readonly decide: (doubted: Doubted, bounds: Bounds) => Decision;
}

/**
 * The maximum number of steps for each operation in the first, short search. If this is not enough, a search
 * may take extremely long.
 */
const STEPS_OF_AN_EASY_ONE = 32;

/** Returns a question for each key, or a single question if the level covers all keys together. */
export function questionsOf<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  level: Level,
): readonly Question<Input, Output>[] {
  const parts = isAcrossKeys(level) ? [{ key: null, ...history }] : partsOf(history, model);
  return parts.map((part) => {
    const own = modelOfKey(model, part.key);
    return {
      key: part.key,
      history: part,
      decide: (doubted, bounds) => {
        if (level === 'linearizable') return decideInRealTime(part, own, doubted, bounds);
        return isAcrossKeys(level)
          ? decideAcrossKeys(part, model, level, doubted, bounds)
          : decideInProgramOrder(part, own, level, doubted, bounds);
      },
    };
  });
}

/** Returns a question for each key of a history in which some reads may return old values. */
export function questionsOfClients<State, Input, Output>(
  history: History<Input, Output>,
  freshness: readonly Freshness[],
  model: Model<State, Input, Output>,
): readonly Question<Input, Output>[] {
  const keyOf = (input: Input): string | number => model.keyOf?.(input) ?? '';
  const partsUnder = (doubted: Doubted): ReturnType<typeof partsOf<State, Input, Output>> => {
    const view = inTheirTime(history, doubted, model);
    const { events, precedence } = withStaleReads(view, freshness, keyOf);
    return partsOf({ operations: view.operations, events }, model, precedence);
  };
  return partsUnder(null).map((whole) => ({
    key: whole.key,
    history,
    decide: (doubted, bounds) => {
      const part = doubted === null ? whole : partsUnder(doubted).find(({ key }) => key === whole.key);
      if (part === undefined) return NOTHING;
      return decided(searched(part.operations, part, compile(model, part.operations), bounds));
    },
  }));
}

const NOTHING: Decision = { verdict: 'ok', reason: null, suspects: null, steps: 0 };

function decideInRealTime<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  doubted: Doubted,
  bounds: Bounds,
): Decision {
  const { operations, events } = inTheirTime(history, doubted, model);
  const compiled = compile(model, operations);
  const quick = searched(operations, { events, precedence: null }, compiled, easy(operations, bounds));
  if (quick.verdict !== 'unknown') return decided(quick);
  const view = atAnyLaterTime(history, doubted);
  const { kept, precedence } = constraintsOf('linearizable', view, model, history);
  const plain = decideByClusters(
    kept.map((number) => at(view.operations, number)),
    precedence,
    model,
  );
  if (plain?.type === 'violation') return violationOf(plain.operations, kept, quick.steps);
  // With doubted operations, this result is not certain: `clusters.ts` lets them take effect at any later
  // time, which allows more orders than real time does.
  if (plain !== null && doubted === null) return { ...NOTHING, steps: quick.steps };
  return decided(searched(operations, { events, precedence: null }, compiled, bounds), quick.steps);
}

function decideInProgramOrder<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  level: Level,
  doubted: Doubted,
  bounds: Bounds,
): Decision {
  const view = atAnyLaterTime(history, doubted);
  const { kept, constraints, precedence } = constraintsOf(level, view, model, history);
  const operations = kept.map((number) => at(view.operations, number));
  const plain = decideByClusters(operations, precedence, model);
  if (plain?.type === 'explained') return NOTHING;
  if (plain?.type === 'violation') return violationOf(plain.operations, kept, 0);
  return decided(searched(operations, constraints, compile(model, operations), bounds));
}

function decideAcrossKeys<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  level: Level,
  doubted: Doubted,
  bounds: Bounds,
): Decision {
  const view = atAnyLaterTime(history, doubted);
  const { kept, constraints } = constraintsOf(level, view, model, history);
  const operations = kept.map((number) => at(view.operations, number));
  const compiled = compileWhole(model, operations);
  const quick = searched(operations, constraints, compiled, easy(operations, bounds));
  if (quick.verdict !== 'unknown') return decided(quick);
  const suspects = violationOnOneKey(operations, constraints.events, model);
  if (suspects !== null) return violationOf(suspects, kept, quick.steps);
  return decided(searched(operations, constraints, compiled, bounds), quick.steps);
}

/**
 * Looks for a violation on a single key, with the operations of each client in their order. Such a violation
 * is also one if all keys are covered together.
 */
function violationOnOneKey<State, Input, Output>(
  operations: readonly Operation<Input, Output>[],
  events: readonly number[],
  model: Model<State, Input, Output>,
): readonly number[] | null {
  const numbers = new Map(operations.map((operation, number) => [operation, number]));
  for (const part of partsOf({ operations, events }, model)) {
    const { kept, precedence } = constraintsOf('session', part, model);
    const onKey = kept.map((number) => at(part.operations, number));
    const plain = decideByClusters(onKey, precedence, modelOfKey(model, part.key));
    if (plain?.type === 'violation') return plain.operations.map((number) => numbers.get(at(onKey, number)) ?? 0);
  }
  return null;
}

function searched(
  operations: readonly Operation[],
  { events, precedence }: Constraints,
  compiled: Compiled,
  bounds: Bounds,
): SearchResult {
  const isOpen = operations.map((operation) => operation.isOpen);
  return findOrder({ ...compiled, events, precedence, isOpen }, bounds);
}

function easy(operations: readonly unknown[], bounds: Bounds): Bounds {
  return { ...bounds, steps: Math.min(bounds.steps, STEPS_OF_AN_EASY_ONE * operations.length) };
}

function decided(found: SearchResult, stepsBefore = 0): Decision {
  const reason = found.verdict === 'unknown' ? found.reason : null;
  return { verdict: found.verdict, reason, suspects: null, steps: found.steps + stepsBefore };
}

function violationOf(operations: readonly number[], kept: readonly number[], steps: number): Decision {
  return { verdict: 'violation', reason: null, suspects: operations.map((number) => at(kept, number)), steps };
}
