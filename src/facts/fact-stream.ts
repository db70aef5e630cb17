/**
 * Passes each fact to its listeners, in the order in which they were added. A listener that throws is reported to `blame`,
 * and the others still get the fact.
 */
import { present } from '../base/assert.ts';
import { Facts } from './facts.ts';
import { type Hear, type Listener, type OnThrow, tellerMakerOf } from './tellers.ts';

export type Member = readonly [owner: string, listener: Partial<Facts>];

type Blame = (owner: string, error: unknown) => void;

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

  /** Calling a function of `facts` tells that fact to the listeners. A listener is a plain object, or an instance with methods. */
  constructor(facts: Facts, members: readonly Member[], blame: Blame) {
    const all = [...members];
    this.facts = facts;
    this.members = all;
    this.onThrow = blaming(all, blame);
    for (const [, listener] of members) {
      for (const fact of factsOf(listener)) this.audienceOf(fact).listeners.push(listener);
    }
    for (const audience of this.audiences.values()) this.connect(audience);
  }

  /** Copies the functions of `given`, because a user may change that object later, or add it again. */
  add(owner: string, given: Partial<Facts>): void {
    const listener = { ...given };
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

function blaming(members: readonly Member[], blame: Blame): OnThrow {
  return (thrower, error) => {
    const [owner] = present(members.find(([, listener]) => listener === thrower), 'each listener has an owner');
    blame(owner, error);
  };
}

function factsOf(listener: Partial<Facts>): readonly (keyof Facts)[] {
  const prototype = Reflect.getPrototypeOf(listener);
  if (prototype !== null && prototype !== Object.prototype) return methodsOf(prototype);
  return Object.keys(listener).filter(isFact).filter((fact) => typeof listener[fact] === 'function');
}

/** Each run has dozens of listeners, so the methods of each class are listed only once. */
const methodsByPrototype = new WeakMap<object, readonly (keyof Facts)[]>();

function methodsOf(prototype: object): readonly (keyof Facts)[] {
  const known = methodsByPrototype.get(prototype);
  if (known !== undefined) return known;
  const methods = Object.getOwnPropertyNames(prototype).filter(isFact);
  methodsByPrototype.set(prototype, methods);
  return methods;
}

const NAMES: ReadonlySet<string> = new Set(Object.keys(new Facts()));

function isFact(name: string): name is keyof Facts {
  return NAMES.has(name);
}
