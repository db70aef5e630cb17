/**
 * Creates the function that tells one fact to its listeners, one after the other.
 *
 * V8 optimises a call only if it always reaches the same function. In a loop over listeners, a single call would reach
 * all listeners of all facts. So this file writes the loop out for each fact, with a call of its
 * own for each listener. Where generated code is forbidden, as in the page of a run, it uses the loop.
 */
import type { Facts } from './facts.ts';

/** Any function of a listener. The parameters are `never` because the facts have different ones. */
export type Hear = (a: never, b: never, c: never, d: never, e: never) => void;

/** The listeners of a fact. A listener that was removed leaves `undefined`, so that the others keep their places. */
type Listeners = readonly (Hear | undefined)[];

/** `onThrow` gets the place of a listener that has thrown. The later listeners still get the fact. */
export type MakeTeller = (listeners: Listeners, onThrow: (place: number, error: unknown) => void) => Hear;

/** By fact. All runs share them. */
const makers = new Map<string, { readonly places: number; readonly make: MakeTeller }>();
/** Whether generated code was refused. */
let isForbidden = false;

export function tellerMakerOf(fact: keyof Facts, places: number): MakeTeller {
  const known = makers.get(fact);
  if (known !== undefined && known.places >= places) return known.make;
  const make = isForbidden ? looping : generated(fact, places);
  makers.set(fact, { places, make });
  return make;
}

function generated(fact: keyof Facts, places: number): MakeTeller {
  const names = Array.from({ length: places }, (_, place) => `hear${place}`);
  const source = `
    ${names.map((name, place) => `const ${name} = listeners[${place}];`).join('\n')}
    return function ${fact}(a, b, c, d, e) {
      ${names.map((name, place) => `try { ${name}?.(a, b, c, d, e); } catch (error) { onThrow(${place}, error); }`).join('\n')}
    };`;
  try {
    // eslint-disable-next-line no-restricted-globals, @typescript-eslint/no-implied-eval, @typescript-eslint/no-unsafe-type-assertion -- The source contains no text of a user or a case.
    return new Function('listeners', 'onThrow', source) as MakeTeller;
  } catch (error) {
    if (!(error instanceof EvalError)) throw error;
    isForbidden = true;
    return looping;
  }
}

export const looping: MakeTeller = (listeners, onThrow) => (a, b, c, d, e) => {
  for (let place = 0; place < listeners.length; place++) {
    try {
      listeners[place]?.(a, b, c, d, e);
    } catch (error) {
      onThrow(place, error);
    }
  }
};
