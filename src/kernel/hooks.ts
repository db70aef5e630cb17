/**
 * Joins the observers of a run, so that the world talks to a single one. Most runs have only one, and then the world
 * calls it directly.
 */
import type { NodeId } from '../protocol.ts';
import type { Observer } from './observer.ts';

export interface Hooks extends Omit<Observer, 'members'> {
  /** Undefined if no observer knows the members. */
  members?(): readonly NodeId[] | undefined;
}

export function hooksOf(observers: readonly Observer[]): Hooks {
  const [first = {}, ...others] = observers;
  return others.reduce<Hooks>((joined, observer) => new Both(joined, observer), first);
}

type Of<Name extends keyof Observer> = Parameters<Required<Observer>[Name]>;

/** Passes each call on to two observers, in their order. */
class Both implements Required<Hooks> {
  private readonly one: Hooks;
  private readonly other: Hooks;

  constructor(one: Hooks, other: Hooks) {
    this.one = one;
    this.other = other;
  }

  began(...all: Of<'began'>): void {
    this.one.began?.(...all);
    this.other.began?.(...all);
  }
  phase(...all: Of<'phase'>): void {
    this.one.phase?.(...all);
    this.other.phase?.(...all);
  }
  fault(...all: Of<'fault'>): void {
    this.one.fault?.(...all);
    this.other.fault?.(...all);
  }
  linkChanged(...all: Of<'linkChanged'>): void {
    this.one.linkChanged?.(...all);
    this.other.linkChanged?.(...all);
  }
  booted(...all: Of<'booted'>): void {
    this.one.booted?.(...all);
    this.other.booted?.(...all);
  }
  refused(...all: Of<'refused'>): void {
    this.one.refused?.(...all);
    this.other.refused?.(...all);
  }
  crashed(...all: Of<'crashed'>): void {
    this.one.crashed?.(...all);
    this.other.crashed?.(...all);
  }
  diskFailed(...all: Of<'diskFailed'>): void {
    this.one.diskFailed?.(...all);
    this.other.diskFailed?.(...all);
  }
  paused(...all: Of<'paused'>): void {
    this.one.paused?.(...all);
    this.other.paused?.(...all);
  }
  retired(...all: Of<'retired'>): void {
    this.one.retired?.(...all);
    this.other.retired?.(...all);
  }
  stepped(...all: Of<'stepped'>): void {
    this.one.stepped?.(...all);
    this.other.stepped?.(...all);
  }
  persisted(...all: Of<'persisted'>): void {
    this.one.persisted?.(...all);
    this.other.persisted?.(...all);
  }
  durable(...all: Of<'durable'>): void {
    this.one.durable?.(...all);
    this.other.durable?.(...all);
  }
  sent(...all: Of<'sent'>): void {
    this.one.sent?.(...all);
    this.other.sent?.(...all);
  }
  undelivered(...all: Of<'undelivered'>): void {
    this.one.undelivered?.(...all);
    this.other.undelivered?.(...all);
  }
  duplicated(...all: Of<'duplicated'>): void {
    this.one.duplicated?.(...all);
    this.other.duplicated?.(...all);
  }
  applied(...all: Of<'applied'>): void {
    this.one.applied?.(...all);
    this.other.applied?.(...all);
  }
  invoked(...all: Of<'invoked'>): void {
    this.one.invoked?.(...all);
    this.other.invoked?.(...all);
  }
  attempted(...all: Of<'attempted'>): void {
    this.one.attempted?.(...all);
    this.other.attempted?.(...all);
  }
  doubted(...all: Of<'doubted'>): void {
    this.one.doubted?.(...all);
    this.other.doubted?.(...all);
  }
  replied(...all: Of<'replied'>): void {
    this.one.replied?.(...all);
    this.other.replied?.(...all);
  }
  returned(...all: Of<'returned'>): void {
    this.one.returned?.(...all);
    this.other.returned?.(...all);
  }
  ended(...all: Of<'ended'>): void {
    this.one.ended?.(...all);
    this.other.ended?.(...all);
  }

  mayProbe(): boolean {
    return (this.one.mayProbe?.() ?? true) && (this.other.mayProbe?.() ?? true);
  }

  settled(): boolean {
    return (this.one.settled?.() ?? true) && (this.other.settled?.() ?? true);
  }

  members(): readonly NodeId[] | undefined {
    const [some, others] = [this.one.members?.(), this.other.members?.()];
    return some?.filter((id) => others?.includes(id) ?? true) ?? others;
  }
}
