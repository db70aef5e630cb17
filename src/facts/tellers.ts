/**
 * Creates tellers. A teller has one method for each fact, which calls its listeners one after the other.
 *
 * V8 optimises a call only if it always reaches the same function. In a loop over listeners, a single call would reach
 * all of them. So this file generates a class in which each listener has a call of its own. All runs with the same
 * kinds of listeners share that class. Where generated code is forbidden, as in the page of a run, the methods are
 * loops.
 */
import { Facts } from './facts.ts';

/** Any function of a listener. The parameters are `never` because the facts have different ones. */
type Hear = (a: never, b: never, c: never, d: never, e: never) => void;

export type Listener = { readonly [fact in keyof Facts]?: Hear };

/** Called if the listener at this place of the list has thrown. The later listeners still get the fact. */
export type OnThrow = (place: number, error: unknown) => void;

export interface FactTeller extends Facts {
  /** Another teller, which gets each fact after the listeners of this one. */
  next: Facts | undefined;
  /** Tells no more facts to the listener at this place of the list. */
  drop(place: number): void;
}

type TellerClass = new (listeners: readonly Listener[], onThrow: OnThrow) => FactTeller;

const UNHEARD = new Facts();
export const FACTS = Object.keys(UNHEARD).filter((name): name is keyof Facts => name in UNHEARD);

/** The classes that were generated so far. Null if generated code is forbidden. */
let classes: { readonly kinds: readonly unknown[]; readonly Generated: TellerClass }[] | null = [];

export function tellerOf(listeners: readonly Listener[], onThrow: OnThrow): FactTeller {
  if (classes === null) return loopingTeller(listeners, onThrow);
  const kinds = listeners.map(kindOf);
  const known = classes.find(
    (each) => each.kinds.length === kinds.length && each.kinds.every((kind, i) => kind === kinds[i]),
  );
  if (known !== undefined) return new known.Generated(listeners, onThrow);
  try {
    /* eslint-disable no-restricted-globals, @typescript-eslint/no-implied-eval,
       @typescript-eslint/no-unsafe-call, @typescript-eslint/no-unsafe-type-assertion
       -- The source contains no text of a user or a case. */
    classes.push({ kinds, Generated: new Function(sourceOf(listeners))() as TellerClass });
    /* eslint-enable */
  } catch (error) {
    if (!(error instanceof EvalError)) throw error;
    classes = null;
  }
  return tellerOf(listeners, onThrow);
}

/**
 * Listeners of the same kind hear the same facts. The kind of a plain object is the names of these facts. The kind of
 * an instance is its class, so it must not have facts as properties of its own.
 */
function kindOf(listener: Listener): unknown {
  const { constructor } = listener;
  return constructor === Object ? FACTS.filter((fact) => hears(listener, fact)).join() : constructor;
}

function hears(listener: Listener, fact: keyof Facts): boolean {
  return typeof listener[fact] === 'function';
}

function sourceOf(listeners: readonly Listener[]): string {
  const forEach = (write: (place: number, listener: Listener) => string): string =>
    listeners.map((listener, place) => write(place, listener)).join('');
  const call = (place: number, fact: string): string =>
    `try { this.listener${place}?.${fact}(a, b, c, d, e); } catch (error) { this.onThrow(${place}, error); }\n`;
  const methods = FACTS.map(
    (fact) => `
    ${fact}(a, b, c, d, e) {
      ${forEach((place, listener) => (hears(listener, fact) ? call(place, fact) : ''))}
      this.next?.${fact}(a, b, c, d, e);
    }`,
  );
  return `return class Teller {
    constructor(listeners, onThrow) {
      this.next = undefined;
      ${forEach((place) => `this.listener${place} = listeners[${place}];\n`)}
      this.onThrow = onThrow;
    }
    drop(place) {
      ${forEach((place) => `if (place === ${place}) this.listener${place} = undefined;\n`)}
    }
    ${methods.join('')}
  };`;
}

export function loopingTeller(listeners: readonly Listener[], onThrow: OnThrow): FactTeller {
  const remaining = new Map(listeners.entries());
  const teller: FactTeller = Object.assign(new Facts(), {
    next: undefined,
    drop: (place: number) => {
      remaining.delete(place);
    },
  });
  const methods: { [fact in keyof Facts]: Hear } = teller;
  for (const fact of FACTS) {
    const audience = [...remaining].filter(([, listener]) => hears(listener, fact)).map(([place]) => place);
    methods[fact] = (a, b, c, d, e) => {
      for (const place of audience) {
        try {
          remaining.get(place)?.[fact]?.(a, b, c, d, e);
        } catch (error) {
          onThrow(place, error);
        }
      }
      const next: Listener | undefined = teller.next;
      next?.[fact]?.(a, b, c, d, e);
    };
  }
  return teller;
}
