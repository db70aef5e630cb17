/**
 * Checks that the positions that a client sees never decrease (dissertation §6.3). If one operation of a
 * client ends before the next one starts, the next one is not served at a lower log position. So reads are
 * monotonic, and clients read their own writes. For stale reads, this holds only up to the position that the
 * client sent with its request.
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { Asked, ByAsked } from '../views.ts';

/** The highest position that a client has seen, and the event in which it got that answer. */
interface Seen {
  readonly position: number;
  readonly event: number;
}

const NOTHING: Seen = { position: 0, event: 0 };

export class SessionOrder implements Checker {
  readonly name = 'session-order';
  readonly class = 'client';
  private readonly context: CheckContext;
  /** The highest position that each client has seen. */
  private readonly seenBy: (Seen | undefined)[] = [];
  private readonly seenAtStart: ByAsked<Seen> = [];
  private readonly begun: ByAsked<boolean> = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  onInvoked(asked: Asked): void {
    const { client, kind, way, atLeast } = asked;
    if (client === null || (kind !== 'operation' && kind !== 'openSession' && kind !== 'read')) return;
    // A repeated command of a session keeps the position of its first effect, which may be lower than what
    // the client has seen since.
    if (this.begun[asked.id] === true) return;
    if (asked.session > 0) this.begun[asked.id] = true;
    const seen = this.seenBy[client] ?? NOTHING;
    this.seenAtStart[asked.id] = way === 'stale' && atLeast < seen.position ? { ...seen, position: atLeast } : seen;
  }

  onFailed(asked: Asked): void {
    this.seenAtStart[asked.id] = undefined;
  }

  onReturned(asked: Asked, position: number): void {
    const least = this.seenAtStart[asked.id];
    const { client, number, way } = asked;
    if (least === undefined || client === null) return;
    this.seenAtStart[asked.id] = undefined;
    if (position > (this.seenBy[client]?.position ?? 0)) {
      this.seenBy[client] = { position, event: this.context.moment.event };
    }
    if (position >= least.position) return;
    this.context.report({
      checker: this,
      clause: 'went-back-in-time',
      kinds: [way],
      message:
        `Operation ${number} of client ${client} read the state at index ${position}, ` +
        `but this client had already seen index ${least.position}.`,
      source: 'dissertation §6.3, §6.4',
      involves: known(least.event),
    });
  }
}
