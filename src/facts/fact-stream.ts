/**
 * Passes each fact to its listeners, in the order in which they were added. A listener that throws is reported to `onThrow`,
 * and the others still get the fact.
 */
import { present } from '../base/assert.ts';
import { Facts } from './facts.ts';
import { type Hear, type Listener, type OnThrow, tellerMakerOf } from './tellers.ts';

export type Member = readonly [owner: string, listener: Partial<Facts>];

/** The listeners of one fact. A listener that was removed leaves `undefined`, so that the others keep their places. */
interface Audience {
  readonly fact: keyof Facts;
  readonly listeners: (Listener | undefined)[];
}

export class FactStream {
  private readonly facts: { [fact in keyof Facts]: Hear };
  private readonly members: Member[];
  private readonly audiences = new Map<keyof Facts, Audience>();
  private readonly onThrow: OnThrow;

  /** Calling a function of `facts` tells that fact to the listeners. Those of the same class must listen to the same facts. */
  constructor(facts: Facts, members: readonly Member[], onThrow: (owner: string, error: unknown) => void) {
    const all = [...members];
    this.facts = facts;
    this.members = all;
    this.onThrow = reporting(all, onThrow);
    for (const [, listener] of members) {
      for (const fact of rememberedFactsOf(listener)) this.audienceOf(fact).listeners.push(listener);
    }
    for (const audience of this.audiences.values()) this.connect(audience);
  }

  add(owner: string, listener: Partial<Facts>): void {
    this.members.push([owner, listener]);
    for (const fact of factsOf(listener)) {
      const audience = this.audienceOf(fact);
      audience.listeners.push(listener);
      this.connect(audience);
    }
  }

  /** Removes all listeners of an owner. They still receive the fact that is being told. */
  remove(owner: string): void {
    for (const [, listener] of this.members.filter(([each]) => each === owner)) {
      for (const audience of this.audiences.values()) {
        const place = audience.listeners.indexOf(listener);
        if (place < 0) continue;
        audience.listeners[place] = undefined;
        this.connect(audience);
      }
    }
  }

  private audienceOf(fact: keyof Facts): Audience {
    let audience = this.audiences.get(fact);
    if (audience === undefined) this.audiences.set(fact, audience = { fact, listeners: [] });
    return audience;
  }

  private connect({ fact, listeners }: Audience): void {
    this.facts[fact] = tellerMakerOf(fact, listeners.length)(listeners, this.onThrow);
  }
}

function reporting(members: readonly Member[], onThrow: (owner: string, error: unknown) => void): OnThrow {
  return (thrower, error) => {
    const [owner] = present(members.find(([, listener]) => listener === thrower), 'each listener has an owner');
    onThrow(owner, error);
  };
}

const NAMES: ReadonlySet<string> = new Set(Object.keys(new Facts()));
const factsByClass = new WeakMap<object, readonly (keyof Facts)[]>();

function factsOf(listener: Partial<Facts>): readonly (keyof Facts)[] {
  const names = listener.constructor === Object ? Object.keys(listener) : [...NAMES];
  return names.filter(isFact).filter((fact) => listener[fact] !== undefined);
}

/** The methods of a class are searched only once, because each run has dozens of listeners. */
function rememberedFactsOf(listener: Partial<Facts>): readonly (keyof Facts)[] {
  const { constructor } = listener;
  if (constructor === Object) return factsOf(listener);
  let facts = factsByClass.get(constructor);
  if (facts === undefined) factsByClass.set(constructor, facts = factsOf(listener));
  return facts;
}

function isFact(name: string): name is keyof Facts {
  return NAMES.has(name);
}
