/**
 * Records the messages of a run from their sending to their delivery or loss. A delivery refers to the event
 * that sent the message, because the same message object can be in flight several times.
 */
import type { LossReason } from '../../kernel/network.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { describeLoss } from '../runs/fault-words.ts';
import type { Travel } from './run-view.ts';
import type { Thrown } from './thrown.ts';

type Message = { readonly type: string };

interface OpenTravel extends Travel {
  endUs: Micros;
  arrivedAt: number | null;
  lost: string | null;
}

export class TravelRecorder {
  private readonly travels: OpenTravel[] = [];
  /** The message objects, with the same indexes as `travels`. */
  private readonly messages: Message[] = [];
  /**
   * For each event, the index of the first message that was sent in this event or a later one. The messages
   * of an event are consecutive.
   */
  private readonly firstOf: number[] = [];
  /** During a delivery, the event that sent the message. Otherwise null. */
  private arrivalOf: number | null = null;
  private readonly isBackground: (message: Message, to: NodeId) => boolean;

  constructor(isBackground: (message: Message, to: NodeId) => boolean) {
    this.isBackground = isBackground;
  }

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => ({
    sent: (from, to, message) => {
      this.send(moment, from, to, message);
    },
    duplicated: (from, to, message) => {
      this.send(moment, from, to, message);
    },
    began: (occurrence) => {
      this.arrivalOf = occurrence === 'message' ? moment.cause : null;
    },
    stepped: (node, event) => {
      if (event.type === 'message') this.arrive(moment, node, event.message);
    },
    undelivered: (_from, to, message, reason, sentAt) => {
      this.lose(moment, to, message, reason, sentAt);
    },
  });

  /**
   * Returns the messages, sorted by the time of sending. Messages that are still in flight end at `endUs`.
   * `thrown` is needed because a message counts as delivered even if the receiver threw an error.
   */
  finish(endUs: Micros, thrown: Thrown | null): readonly Travel[] {
    const sentAt = this.arrivalOf;
    const met = thrown === null || sentAt === null ? undefined : this.find(sentAt, thrown.node, null);
    for (const travel of this.travels) if (isUnderWay(travel)) travel.endUs = endUs;
    if (met !== undefined) met.arrivedAt = thrown?.event ?? null;
    this.messages.length = 0;
    return this.travels;
  }

  private send({ event, nowUs }: Moment, from: NodeId, to: NodeId, message: Message): void {
    while (this.firstOf.length <= event) this.firstOf.push(this.travels.length);
    this.messages.push(message);
    this.travels.push({
      from,
      to,
      type: message.type,
      background: this.isBackground(message, to),
      sentUs: nowUs,
      sentAt: event,
      endUs: nowUs,
      arrivedAt: null,
      lost: null,
    });
  }

  private arrive({ event, cause, nowUs }: Moment, to: NodeId, message: Message): void {
    const travel = this.find(cause, to, message);
    if (travel === undefined) return;
    travel.endUs = nowUs;
    travel.arrivedAt = event;
  }

  private lose({ nowUs }: Moment, to: NodeId, message: Message, reason: LossReason, sentAt: number): void {
    const travel = this.find(sentAt, to, message);
    if (travel === undefined) return;
    travel.endUs = nowUs;
    travel.lost = describeLoss(reason);
  }

  /**
   * Finds a message in flight. If `message` is null, any message from this event to this node matches. Of
   * several copies it returns the first, because copies cannot be distinguished.
   */
  private find(sentAt: number, to: NodeId, message: Message | null): OpenTravel | undefined {
    for (let i = this.firstOf[sentAt] ?? Infinity; i < this.travels.length; i++) {
      const travel = this.travels[i];
      if (travel === undefined || travel.sentAt !== sentAt) break;
      const isMeant = travel.to === to && (message === null || this.messages[i] === message);
      if (isMeant && isUnderWay(travel)) return travel;
    }
    return undefined;
  }
}

function isUnderWay({ arrivedAt, lost }: Travel): boolean {
  return arrivedAt === null && lost === null;
}
