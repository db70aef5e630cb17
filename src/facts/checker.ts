/**
 * The interface of a checker. A checker listens to the facts of a run and reports violations. Checkers do not
 * depend on each other, and the order in which they are called does not matter. `Checks` stops each one after
 * its first violation. A checker is a class with one method for each fact that it needs; `checkers/election-safety.ts`
 * is a short example.
 */
import type { Moment } from '../kernel/observer.ts';
import type { Micros, NodeId } from '../protocol.ts';
import type { Facts } from './facts.ts';
import type { Ghosts } from './ghosts.ts';

/**
 * What a violation shows, from the least to the most severe. `rule`: a node broke a rule of the protocol,
 * possibly without consequences yet. `outcome`: a guarantee of the protocol was broken. `client`: a client
 * can see from its answers that something is wrong.
 */
export type CheckerClass = 'rule' | 'outcome' | 'client';

export interface Checker extends Partial<Facts> {
  /** In kebab-case. It is the first part of a violation's signature. */
  readonly name: string;
  readonly class: CheckerClass;
  /**
   * Whether the checker has seen everything that it waits for. The run asks this at regular intervals after
   * the heal, and ends when all checkers agree.
   */
  readonly settled?: () => boolean;
  /** Whether clients may send new requests after the heal (`Observer.mayProbe`). */
  readonly mayProbe?: () => boolean;
}

/** The events that exist, for `involves` of a `Report`. Undefined and 0 stand for no event. */
export function known(...events: readonly (number | undefined)[]): readonly number[] {
  return events.flatMap((event) => (event === undefined || event === 0 ? [] : [event]));
}

/** What a checker gets when it is created. */
export interface CheckContext {
  readonly moment: Moment;
  /** What has happened in the run so far, including the fact that the checker is just receiving. */
  readonly ghosts: Ghosts;
  readonly report: Report;
  /** Ends the checker without a verdict on this run. */
  readonly giveUp: (checker: Checker, reason: string) => void;
}

/**
 * Reports a violation. `clause` names the broken rule in kebab-case, and `kinds` are the kinds of the events
 * involved. Both become part of the signature, so they must not contain IDs, numbers or times. `message` is
 * for people: full sentences, with all of these details. The other members are those of `Violation`.
 */
export type Report = (finding: {
  readonly checker: Checker;
  readonly clause: string;
  readonly kinds: readonly string[];
  readonly message: string;
  readonly source: string;
  readonly node?: NodeId;
  readonly evidence?: readonly string[];
  readonly involves?: readonly number[];
  readonly awaitedSince?: number;
}) => void;

export interface MissedMessage {
  readonly sentAt: number;
  readonly to: NodeId;
}

export interface Violation {
  readonly checker: string;
  readonly class: CheckerClass;
  readonly clause: string;
  /** `checker/clause[kinds]`. The same bug has the same signature under every seed. */
  readonly signature: string;
  readonly message: string;
  /** The operations or other items that the message refers to, one per line. Absent for most checkers. */
  readonly evidence?: readonly string[];
  /** Earlier events that are part of the violation, such as the other vote or the contradicted commit. */
  readonly involves?: readonly number[];
  /** Messages that did not arrive, and so led to the violation: the events that sent them, and their receivers. */
  readonly missed?: readonly MissedMessage[];
  /** Only if something expected did not happen: the event since which the checker had waited for it. */
  readonly awaitedSince?: number;
  readonly source: string;
  readonly node: NodeId | null;
  /** The event in which the checker found the violation, and the virtual time of that event. */
  readonly event: number;
  readonly timeUs: Micros;
}

/** A checker that threw an error or gave up. It has no verdict on this run. */
export interface Unknown {
  readonly checker: string;
  readonly reason: string;
  readonly event: number;
  readonly timeUs: Micros;
}
