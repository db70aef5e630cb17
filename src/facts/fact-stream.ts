/**
 * Passes each fact to its listeners, in the order in which they were added. A listener that throws is reported to `onThrow`,
 * and the others still get the fact.
 */
import { at } from '../base/assert.ts';
import { Facts } from './facts.ts';
import { type Hear, tellerMakerOf } from './tellers.ts';

/** The listeners of one fact, and their owners. */
interface Audience {
  readonly fact: keyof Facts;
  readonly owners: string[];
  readonly listeners: (Hear | undefined)[];
}

export class FactStream {
  private readonly facts: { [fact in keyof Facts]: Hear };
  private readonly audiences = new Map<string, Audience>();
  private readonly onThrow: (owner: string, error: unknown) => void;

  /** Calling a function of `facts` tells that fact to the listeners, which are given by owner. */
  constructor(
    facts: Facts, listeners: Iterable<readonly [owner: string, listener: Partial<Facts>]>, onThrow: (owner: string, error: unknown) => void,
  ) {
    this.facts = facts;
    this.onThrow = onThrow;
    for (const [owner, listener] of listeners) this.enrol(owner, listener);
    for (const audience of this.audiences.values()) this.connect(audience);
  }

  add(owner: string, listener: Partial<Facts>): void {
    this.enrol(owner, listener);
    for (const audience of this.audiences.values()) if (audience.owners.includes(owner)) this.connect(audience);
  }

  /** Removes all functions of an owner. They still receive the fact that is being told. */
  remove(owner: string): void {
    for (const audience of this.audiences.values()) {
      const { owners, listeners } = audience;
      if (!owners.includes(owner)) continue;
      for (const [place, each] of owners.entries()) if (each === owner) listeners[place] = undefined;
      this.connect(audience);
    }
  }

  private enrol(owner: string, listener: Partial<Facts>): void {
    for (const name of Object.keys(listener)) {
      const audience = this.audiences.get(name) ?? this.open(name);
      if (audience === undefined) continue;
      audience.owners.push(owner);
      audience.listeners.push(listener[audience.fact]);
    }
  }

  /** Returns undefined if there is no such fact. */
  private open(name: string): Audience | undefined {
    if (!isFact(name)) return undefined;
    const audience: Audience = { fact: name, owners: [], listeners: [] };
    this.audiences.set(name, audience);
    return audience;
  }

  private connect({ fact, owners, listeners }: Audience): void {
    const make = tellerMakerOf(fact, listeners.length);
    this.facts[fact] = make(listeners.slice(), (place, error) => { this.onThrow(at(owners, place), error); });
  }
}

const NAMES: ReadonlySet<string> = new Set(Object.keys(new Facts()));

function isFact(name: string): name is keyof Facts {
  return NAMES.has(name);
}
