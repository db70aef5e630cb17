/**
 * Creates tellers. A teller is the function that tells one fact to its listeners, one after the other.
 *
 * V8 optimises a call only if it always reaches the same function. In a loop over listeners, a single call would reach
 * all listeners of all facts. So this file writes the loop out for each fact, with a call of its
 * own for each listener. Where generated code is forbidden, as in the page of a run, it uses the loop.
 */
import type { Facts } from './facts.ts';

/** Any function of a listener. The parameters are `never` because the facts have different ones. */
export type Hear = (a: never, b: never, c: never, d: never, e: never) => void;

export type Listener = { readonly [fact in keyof Facts]?: Hear };

/** Called if a listener has thrown. The later listeners still get the fact. */
export type OnThrow = (listener: Listener, error: unknown) => void;

/** The teller skips `undefined`. Later changes of `listeners` do not affect it. */
export type MakeTeller = (listeners: readonly (Listener | undefined)[], onThrow: OnThrow) => Hear;

/** By fact. All runs share them. */
const makers = new Map<string, { readonly places: number; readonly make: MakeTeller }>();
/** Whether generated code was refused. */
let isForbidden = false;

export function tellerMakerOf(fact: keyof Facts, places: number): MakeTeller {
  const known = makers.get(fact);
  if (known !== undefined && known.places >= places) return known.make;
  const make = isForbidden ? looping(fact) : generated(fact, places);
  makers.set(fact, { places, make });
  return make;
}

function generated(fact: keyof Facts, places: number): MakeTeller {
  const names = Array.from({ length: places }, (_, place) => `listener${place}`);
  const calls = names.map((name) =>
    `try { if (${name} !== undefined) ${name}.${fact}(a, b, c, d, e); } catch (error) { onThrow(${name}, error); }`);
  // V8 would check at each use of a `const` that it has been initialised.
  const source = `
    ${names.map((name, place) => `var ${name} = listeners[${place}];`).join('\n')}
    return function ${fact}(a, b, c, d, e) {
      ${calls.join('\n')}
    };`;
  try {
    // eslint-disable-next-line no-restricted-globals, @typescript-eslint/no-implied-eval, @typescript-eslint/no-unsafe-type-assertion -- The source contains no text of a user or a case.
    return new Function('listeners', 'onThrow', source) as MakeTeller;
  } catch (error) {
    if (!(error instanceof EvalError)) throw error;
    isForbidden = true;
    return looping(fact);
  }
}

export function looping(fact: keyof Facts): MakeTeller {
  return (listeners, onThrow) => {
    const remaining = listeners.filter((listener) => listener !== undefined);
    return (a, b, c, d, e) => {
      for (const listener of remaining) {
        try {
          listener[fact]?.(a, b, c, d, e);
        } catch (error) {
          onThrow(listener, error);
        }
      }
    };
  };
}
