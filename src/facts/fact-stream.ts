/**
 * Passes each fact to its listeners, in the order in which they were added. A listener that throws is reported to
 * `blame`, and the others still get the fact. Adding or removing a listener takes effect at once, even while a fact is
 * being told.
 */
import { at } from '../base/assert.ts';
import type { Facts } from './facts.ts';
import { FACTS, type Listener, type FactTeller, tellerOf } from './tellers.ts';

/** A plain object, or an instance with methods. */
export interface NamedListener extends Partial<Facts> {
  readonly name: string;
}

type Blame = (owner: string, error: unknown) => void;

export class FactStream {
  /** Calling one of these methods tells that fact to the listeners. */
  readonly facts: Facts;
  private readonly blame: Blame;
  /** Each teller passes the facts on to the next one. `owners` has one name for each of its listeners. */
  private readonly groups: { readonly owners: readonly string[]; readonly teller: FactTeller }[] = [];

  /** The owner of each of these listeners is its name. */
  constructor(listeners: readonly NamedListener[], blame: Blame) {
    this.blame = blame;
    this.facts = this.connect(
      listeners,
      listeners.map(({ name }) => name),
    );
  }

  /**
   * Takes the functions that `listener` has or inherits at this time, because a user may change that object later.
   * They are called as its methods.
   */
  add(owner: string, listener: Listener): void {
    const bound = FACTS.flatMap((fact) => {
      const hear = listener[fact];
      return typeof hear === 'function' ? [[fact, hear.bind(listener)] as const] : [];
    });
    this.connect([Object.fromEntries(bound)], [owner]);
  }

  /** Removes all listeners of an owner. */
  remove(owner: string): void {
    for (const { owners, teller } of this.groups) {
      for (let place = 0; place < owners.length; place++) if (owners[place] === owner) teller.drop(place);
    }
  }

  private connect(listeners: readonly Listener[], owners: readonly string[]): FactTeller {
    const teller = tellerOf(listeners, (place, error) => this.blame(at(owners, place), error));
    const last = this.groups.at(-1);
    if (last !== undefined) last.teller.next = teller;
    this.groups.push({ owners, teller });
    return teller;
  }
}
