/**
 * Checks that voters without a leader start elections (Raft §5.2). A voter waits for at most one election timeout after
 * it has heard from the leader of its term, has voted, or has started an election itself. If a majority of the voters
 * waits for several times as long, the cluster has no leader, and nobody tries to change that.
 *
 * This holds whatever the network does, because each node decides it by its own clock. Only a pause can delay it, or a
 * disk that the node waits for.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { isVoter } from '../quorum.ts';
import type { NodeView, RoleChange } from '../views.ts';

/** `limitUs`: several of the longest election timeouts. */
export class StandsForElection implements Checker {
  readonly name = 'stands-for-election';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly limitUs: Micros;
  /**
   * When each node last had a reason to restart its election timer. Undefined while it leads, and before its first
   * start.
   */
  private readonly activeUs: (Micros | undefined)[] = [];
  /** By node: whether it asks for pre-votes. It repeats this until it gets an answer, and no other fact tells it. */
  private readonly isAsking: (boolean | undefined)[] = [];
  /** The last event in which a node did something about an election. */
  private lastEvent = 0;

  constructor(context: CheckContext, limitUs: Micros) {
    this.context = context;
    this.limitUs = limitUs;
  }

  onBoot(node: NodeView): void {
    this.isAsking[node.id] = false;
    this.activeUs[node.id] = this.context.moment.nowUs;
  }

  onPaused(id: NodeId, untilUs: Micros): void {
    this.heard(id);
    if (untilUs > (this.activeUs[id] ?? Infinity)) this.activeUs[id] = untilUs;
  }

  onReceived(from: NodeId, to: NodeId, { leader }: NodeView): void {
    if (leader !== null && leader === from) this.heard(to);
  }

  onDiskAwaited(node: NodeView): void {
    this.acts(node);
  }

  onLeaderNamed(node: NodeView): void {
    this.acts(node);
  }

  onTerm(node: NodeView): void {
    this.acts(node);
  }

  onRole(node: NodeView, { from }: RoleChange): void {
    if (node.role === 'leader') this.activeUs[node.id] = undefined;
    else if (from === 'leader') this.activeUs[node.id] = this.context.moment.nowUs;
    this.acts(node);
  }

  onVote(node: NodeView): void {
    this.acts(node);
  }

  onGrantMade(node: NodeView): void {
    this.acts(node);
  }

  onConfiguration(node: NodeView): void {
    this.acts(node);
  }

  onPreVotes(node: NodeView, votes: readonly NodeId[] | null): void {
    this.acts(node);
    this.isAsking[node.id] = votes !== null;
  }

  onHeal(): void {
    this.look();
  }

  onEnd(): void {
    this.look();
  }

  private heard(id: NodeId): void {
    const { nowUs } = this.context.moment;
    const lastUs = this.activeUs[id];
    if (lastUs === undefined) return;
    if (nowUs - lastUs > this.limitUs) this.look();
    // Until the end of a pause, the node is active by definition.
    if (nowUs > lastUs) this.activeUs[id] = nowUs;
  }

  private acts({ id }: NodeView): void {
    this.heard(id);
    this.lastEvent = this.context.moment.event;
  }

  private look(): void {
    const { ghosts, report } = this.context;
    const { configuration } = ghosts;
    if (configuration === undefined || configuration.oldVoters !== null) return;
    const { voters } = configuration;
    const waiting = voters.filter((each) => this.waitsTooLong(each));
    if (waiting.length * 2 <= voters.length) return;
    report({
      checker: this,
      clause: 'nobody-stands',
      kinds: ['silence'],
      message:
        `For more than ${this.limitUs / 1000} ms, a majority of the voters (${waiting.join(', ')}) has heard from ` +
        'no leader of its term. This is several election timeouts, but none of them has started an election.',
      source: 'Raft §5.2',
      awaitedSince: this.lastEvent,
    });
  }

  private waitsTooLong(id: NodeId): boolean {
    const { moment, ghosts } = this.context;
    const node = ghosts.node(id);
    if (node === undefined || !node.up || node.isWaiting || node.role === 'leader') return false;
    if (this.isAsking[id] === true || !isVoter(node.configuration, id)) return false;
    const sinceUs = Math.max(this.activeUs[id] ?? Infinity, moment.freeSinceUs ?? 0);
    return moment.nowUs - sinceUs > this.limitUs;
  }
}
