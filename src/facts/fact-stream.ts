/**
 * Passes each fact to its listeners, in the order in which they were added. A listener that throws is reported to `blame`,
 * and the others still get the fact.
 */
import { at } from '../base/assert.ts';
import type { Facts } from './facts.ts';
import { type Teller, tellerOf } from './tellers.ts';

/** A plain object, or an instance with methods. */
export interface NamedListener extends Partial<Facts> {
  /** For reports of its errors. */
  readonly name: string;
}

type Blame = (name: string, error: unknown) => void;

export class FactStream {
  /** Calling one of these methods tells that fact to the listeners. */
  readonly facts: Facts;
  private readonly blame: Blame;
  /** Each teller passes the facts on to the next one. */
  private readonly groups: { readonly listeners: readonly NamedListener[]; readonly teller: Teller }[] = [];

  constructor(listeners: readonly NamedListener[], blame: Blame) {
    this.blame = blame;
    this.facts = this.connect(listeners);
  }

  /** Copies the functions of `listener`, because a user may change that object later. */
  add(name: string, listener: Partial<Facts>): void {
    this.connect([{ ...listener, name }]);
  }

  /** Removes all listeners with this name. */
  remove(name: string): void {
    for (const { listeners, teller } of this.groups) {
      for (const [place, listener] of listeners.entries()) if (listener.name === name) teller.drop(place);
    }
  }

  private connect(listeners: readonly NamedListener[]): Teller {
    const teller = tellerOf(listeners, (place, error) => this.blame(at(listeners, place).name, error));
    const last = this.groups.at(-1);
    if (last !== undefined) last.teller.next = teller;
    this.groups.push({ listeners, teller });
    return teller;
  }
}
