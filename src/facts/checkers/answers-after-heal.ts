/**
 * Checks that every request that is sent after all faults have ended gets an answer (Raft §5.4.3, §8). Clients notice
 * this without looking into any node. A run that did not complete its plan is not judged.
 */
import { PROBE } from '../../kernel/clients.ts';
import type { Micros } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { Asked, NodeView } from '../views.ts';
import { canServe } from './survivors.ts';

/** `limitUs`: how long a client must have waited at least. */
export class AnswersAfterHeal implements Checker {
  readonly name = 'answers-after-heal';
  readonly class = 'client';
  private readonly context: CheckContext;
  private readonly limitUs: Micros;
  /** The requests without an answer, the oldest first. */
  private readonly waiting = new Map<Asked, { readonly event: number; readonly sentUs: Micros }>();
  private isHealed = false;

  constructor(context: CheckContext, limitUs: Micros) {
    this.context = context;
    this.limitUs = limitUs;
  }

  onHeal(): void {
    this.isHealed = true;
  }

  onInvoked(asked: Asked): void {
    const { moment } = this.context;
    if (this.isHealed) this.waiting.set(asked, { event: moment.event, sentUs: moment.nowUs });
  }

  onReturned(asked: Asked): void {
    this.ends(asked);
  }

  onFailed(asked: Asked): void {
    this.ends(asked);
  }

  onGivenUp(asked: Asked): void {
    this.ends(asked);
  }

  onEnd(_nodes: readonly NodeView[], calm: boolean): void {
    const { moment, ghosts, report } = this.context;
    const [first] = this.waiting;
    if (!calm || first === undefined || !canServe(ghosts)) return;
    const [{ client, kind, way }, { event, sentUs }] = first;
    if (moment.nowUs - sentUs < this.limitUs) return;
    const sender = client === PROBE ? 'The probe' : `Client ${client ?? 'nobody'}`;
    report({
      checker: this,
      clause: 'no-answer',
      kinds: [way === 'log' ? kind : `${way} ${kind}`],
      message:
        `${sender} sent a request after all faults had ended, ` +
        `and repeated it for ${(moment.nowUs - sentUs) / 1000} ms. It got no answer.`,
      source: 'Raft §5.4.3, §8',
      involves: known(event),
      awaitedSince: event,
    });
  }

  private ends(asked: Asked): void {
    if (this.isHealed) this.waiting.delete(asked);
  }
}
