/**
 * Choices whose decisions have names. `scriptedChoices` takes decisions from a table if it has them, and
 * `recordedChoices` records all decisions in such a table. Both ask the inner choices first, so that a value
 * from a table consumes the draw that it replaces. After `reseed`, tables no longer apply.
 */
import { assert } from '../base/assert.ts';
import type { Choices } from './choices.ts';
import type { NamedValue } from './decisions/decision.ts';
import type { Json } from './plan-parts.ts';

/** Decides on a value, given its name and what the inner choices have decided. */
type Settle = <Value extends Json>(name: string, decided: Value, named: NamedValue) => Value;

/** Takes decisions from a table, and the rest from `fallback`. A value of the wrong type is an error. */
export function scriptedChoices(table: { readonly [decision: string]: Json }, fallback: Choices): Choices {
  return choicesFrom(new Map(Object.entries(table)), fallback);
}

/** The same from a table that may still grow: a script adds decisions before they are made. */
export function choicesFrom(table: ReadonlyMap<string, Json>, fallback: Choices): Choices {
  let overrides = table;
  return namedChoices(
    fallback,
    (name, decided, named) => {
      const value = overrides.get(name);
      if (value === undefined) return decided;
      assert(fits(value, decided, named), 'an override does not fit its decision', name, value, decided);
      return value;
    },
    () => {
      overrides = new Map();
    },
  );
}

/** The decisions of `inner`, and a table of them that grows as they are made. */
export function recordedChoices(inner: Choices): { readonly choices: Choices; readonly table: Map<string, Json> } {
  const table = new Map<string, Json>();
  const choices = namedChoices(inner, (name, decided) => {
    table.set(name, decided);
    return decided;
  });
  return { choices, table };
}

/** Operations may have any value; the others are booleans, times or counts. */
function fits<Value extends Json>(value: Json, decided: Value, { range }: NamedValue): value is Value {
  if (range === null) return true;
  if (typeof value !== typeof decided) return false;
  return typeof value !== 'number' || (Number.isSafeInteger(value) && value >= 0);
}

function namedChoices(inner: Choices, settle: Settle, reseeded: () => void = () => {}): Choices {
  return {
    named: true,
    isStill: inner.isStill,
    of(subject) {
      const chooser = inner.of(subject);
      return {
        decide(decision, ordinal, input, kind = '') {
          const decided = chooser.decide(decision, ordinal, input, kind);
          const fix = <Value extends Json>(named: NamedValue, value: Value): Value =>
            settle(`${subject}/${named.name(ordinal, kind)}`, value, named);
          return 'settle' in decision ? decision.settle(decided, fix) : fix(decision, decided);
        },
      };
    },
    reseed(seed) {
      reseeded();
      inner.reseed(seed);
    },
    wakeUp: () => inner.wakeUp(),
    drawn: () => inner.drawn(),
  };
}
