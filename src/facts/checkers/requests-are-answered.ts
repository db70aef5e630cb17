/**
 * Checks that a healthy cluster answers every request that has reached its leader: operations, reads, membership
 * changes and leadership transfers (Raft §8). Reads from followers must be answered by any node. A node may also answer
 * that it can't help.
 *
 * Time counts only while the cluster is healthy: all links are open, a majority of the voters runs, there is one
 * leader, and no fault or election happens. A request may have to wait until many others have been replicated. So time
 * starts again whenever a node appends or commits an entry that was requested before it. Requests are judged in the
 * order of their arrival.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import { isQuorum } from '../quorum.ts';
import type { Asked, NodeView } from '../views.ts';

interface Waiting {
  readonly node: NodeView;
  readonly asked: Asked;
  /** The last log index when it arrived. All entries up to there come before it. */
  readonly behind: number;
  readonly event: number;
}

/** `limitUs`: how long a healthy cluster may make no progress with a request. */
export class RequestsAreAnswered implements Checker {
  readonly name = 'requests-are-answered';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly limitUs: Micros;
  private readonly up = new Set<NodeId>();
  private waiting: Waiting[] = [];
  private closedLinks = 0;
  /** The time of the last trouble, or of the last progress with the first request. */
  private sinceUs = 0;

  constructor(context: CheckContext, limitUs: Micros) {
    this.context = context;
    this.limitUs = limitUs;
  }

  onAsked(node: NodeView, asked: Asked, answered: boolean): void {
    if (answered || (node.role !== 'leader' && !isForAnyNode(asked))) return;
    const { moment } = this.context;
    if (this.waiting.length === 0) this.sinceUs = Math.max(this.sinceUs, moment.nowUs);
    else this.look();
    this.waiting.push({ node, asked, behind: node.log.lastIndex, event: moment.event });
  }

  onAnswered(node: NodeView, asked: Asked): void {
    const place = this.waiting.findIndex((each) => each.asked === asked && each.node === node);
    if (place === 0) {
      this.restartNow();
      this.waiting.shift();
    } else if (place > 0) {
      this.waiting.splice(place, 1);
    }
  }

  onAppend(_node: NodeView, index: number): void {
    if (this.waiting.length > 0 && index <= (this.waiting[0]?.behind ?? 0) + 1) this.restartNow();
  }

  onCommit(_node: NodeView, previous: number): void {
    if (this.waiting.length > 0 && previous <= (this.waiting[0]?.behind ?? 0)) this.restartNow();
  }

  onChunk(): void {
    this.restartNow();
  }

  onBoot({ id }: NodeView): void {
    this.restartNow();
    this.up.add(id);
  }

  onCrash(node: NodeView): void {
    this.leaves(node);
  }

  onRetired(node: NodeView): void {
    this.leaves(node);
  }

  onTerm(): void {
    this.restartNow();
  }

  /** Clients ask the next leader again. */
  onRole(node: NodeView): void {
    this.restartNow();
    this.forget((each) => each.node === node && !isForAnyNode(each.asked));
  }

  onConfiguration(): void {
    this.restartNow();
  }

  onTrouble(forUs: Micros): void {
    this.restart(forUs);
  }

  onHeal(): void {
    this.restartNow();
  }

  onLink(_from: NodeId, _to: NodeId, open: boolean): void {
    this.restartNow();
    this.closedLinks += open ? -1 : 1;
  }

  /** A test request could wake up what the others wait for, so it must not come before their time is up. */
  mayProbe(): boolean {
    this.look();
    return this.waiting.length === 0 || this.needsWrite();
  }

  onEnd(): void {
    this.look();
  }

  private restart(forUs: Micros): void {
    if (this.waiting.length === 0) return;
    const { nowUs } = this.context.moment;
    if (nowUs - this.sinceUs > this.limitUs) this.look();
    if (nowUs + forUs > this.sinceUs) this.sinceUs = nowUs + forUs;
  }

  private restartNow(): void {
    this.restart(0);
  }

  private forget(isForgotten: (each: Waiting) => boolean): void {
    if (this.waiting.some(isForgotten)) this.waiting = this.waiting.filter((each) => !isForgotten(each));
  }

  private leaves(node: NodeView): void {
    this.restartNow();
    this.up.delete(node.id);
    this.forget((each) => each.node === node);
  }

  private look(): void {
    const { moment, report } = this.context;
    const first = this.waiting[0];
    if (first === undefined || moment.nowUs - Math.max(this.sinceUs, moment.freeSinceUs ?? 0) <= this.limitUs) return;
    if (!this.isHealthy() || this.needsWrite()) return;
    const {
      node: { id },
      asked: { kind },
      event,
    } = first;
    report({
      checker: this,
      clause: 'no-answer',
      kinds: [kind],
      message:
        `Node ${id} has not answered ${NAMES[kind]}. For ${(moment.nowUs - this.sinceUs) / 1000} ms, ` +
        'the cluster had a leader, no fault occurred, and nothing happened that the request had to wait for.',
      source: 'Raft §8, §5.4.3',
      node: id,
      involves: known(event),
      awaitedSince: event,
    });
  }

  private isHealthy(): boolean {
    const [leader, other] = this.context.ghosts.leaders;
    return (
      leader !== undefined &&
      other === undefined &&
      this.closedLinks === 0 &&
      isQuorum(leader.configuration, [...this.up])
    );
  }

  /**
   * A leader can serve reads only after it has committed an entry of its term. If it adds none itself, a client must
   * write.
   */
  private needsWrite(): boolean {
    const [leader] = this.context.ghosts.leaders;
    if (leader === undefined || this.waiting[0]?.asked.kind !== 'read') return false;
    return leader.log.termAt(Math.max(leader.commitIndex, leader.log.firstIndex - 1)) !== leader.currentTerm;
  }
}

function isForAnyNode({ way }: Asked): boolean {
  return way === 'follower' || way === 'stale';
}

const NAMES: { readonly [kind in Asked['kind']]: string } = {
  operation: 'an operation',
  openSession: 'a request for a session',
  read: 'a read',
  change: 'a membership change',
  transfer: 'a leadership transfer',
  snapshot: 'a request for a snapshot',
};
