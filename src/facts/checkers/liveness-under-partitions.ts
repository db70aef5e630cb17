/**
 * Checks liveness under partial partitions (Howard & Abraham 2020). While a majority of the voters is fully
 * connected, the cluster must elect a leader and keep it. This requires CheckQuorum, and voters that ignore
 * vote requests while they hear from a leader. Create this checker only for runs with CheckQuorum. Without
 * PreVote, candidates that can't win disturb the others, so `spanUs` must be longer.
 *
 * The checker judges only long spans without any other trouble. A span ends when a link changes, when a node
 * crashes, starts, pauses or becomes slow, when a configuration change or leadership transfer is requested,
 * when a message is lost by chance, or when a leader's message arrives so late that followers could have
 * timed out.
 *
 * In such a span, there must be a leader that is connected to a majority, which may be another majority than
 * the one found here. The cluster must not lose its leader again and again. A leader that is not connected to
 * a majority in both directions can't commit anything, so it does not count.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { Asked, NodeView, RoleChange } from '../views.ts';

interface Lead {
  /** When the node became leader. */
  readonly sinceUs: Micros;
  /** When each node last received a message of this leader. */
  readonly arrivedUs: (Micros | undefined)[];
}

/** If this many leaders step down within one span, it is no coincidence. */
const RESTLESS = 16;
/** With more voters, there are too many possible majorities to try. */
const MOST_VOTERS = 10;

/**
 * `spanUs`: the length of a span, which is many election timeouts. `lateUs`: how long a leader can be silent
 * before a follower may time out. `returnsWithinUs`: if the last leader is in contact with a majority, there must be a
 * leader after this time. It has the newest log, so only a split vote can prevent its election.
 */
export class LivenessUnderPartitions implements Checker {
  readonly name = 'liveness-under-partitions';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly spanUs: Micros;
  private readonly lateUs: Micros;
  private readonly returnsWithinUs: Micros;
  private readonly cut = new Set<number>();
  private hasCut = false;
  /** Counts the spans. */
  private span = 0;
  /** By node: the last span in which it received a message. A script can hold back all messages. */
  private readonly heardIn: (number | undefined)[] = [];
  /** By node; undefined if it is not a leader. */
  private readonly leads: (Lead | undefined)[] = [];
  private sinceUs = 0;
  /** The event in which the span began, or the one that caused the trouble before it. */
  private sinceEvent = 0;
  private leadLostUs = 0;
  private leadsLost = 0;
  private lastLeader: NodeView | undefined = undefined;
  private splitVoteUs = 0;

  constructor(context: CheckContext, spanUs: Micros, lateUs: Micros, returnsWithinUs = spanUs) {
    this.context = context;
    this.spanUs = spanUs;
    this.lateUs = lateUs;
    this.returnsWithinUs = returnsWithinUs;
  }

  onLink(from: NodeId, to: NodeId, open: boolean): void {
    this.beginNow();
    if (open) this.cut.delete(link(from, to));
    else this.cut.add(link(from, to));
    this.hasCut = this.cut.size > 0;
  }

  onTrouble(forUs: Micros): void {
    this.begin(forUs);
  }

  onHeal(): void {
    this.beginNow();
  }

  onBoot(): void {
    this.beginNow();
  }

  onCrash(): void {
    this.beginNow();
  }

  onRetired(): void {
    this.beginNow();
  }

  onRefusedToRun(): void {
    this.beginNow();
  }

  onConfiguration(): void {
    this.beginNow();
  }

  onAsked(_node: NodeView, { kind }: Asked): void {
    if (kind === 'transfer') this.beginNow();
  }

  onReceived(from: NodeId, to: NodeId): void {
    const lead = this.leads[from];
    if (this.hasCut) this.receiveUnderCut(to, lead);
    if (lead !== undefined) lead.arrivedUs[to] = this.context.moment.nowUs;
  }

  onRole(node: NodeView, { from }: RoleChange): void {
    const { moment } = this.context;
    this.leads[node.id] = node.role === 'leader' ? { sinceUs: moment.nowUs, arrivedUs: [] } : undefined;
    if (node.role === 'leader') this.lastLeader = node;
    if (node.role === 'candidate' && this.returnsWithinUs < this.spanUs && this.hasRival(node)) {
      this.splitVoteUs = moment.nowUs;
    }
    if (from !== 'leader') return;
    this.leadLostUs = moment.nowUs;
    if (moment.nowUs - this.sinceUs > this.spanUs) this.beginNow();
    if (++this.leadsLost >= RESTLESS) {
      this.reportViolation('leader-does-not-stay', `lost its leader ${this.leadsLost} times`, node);
    }
  }

  onEnd(): void {
    this.look();
  }

  private receiveUnderCut(to: NodeId, lead: Lead | undefined): void {
    // The followers of a new leader have waited for its messages only since its election.
    if (lead !== undefined && this.context.moment.nowUs - (lead.arrivedUs[to] ?? lead.sinceUs) > this.lateUs) {
      this.beginNow();
    }
    this.heardIn[to] = this.span;
    this.look();
  }

  /** Ends the current span because of trouble that lasts for `forUs`. The next span begins after it. */
  private begin(forUs: Micros): void {
    const { moment } = this.context;
    this.look();
    this.sinceUs = Math.max(this.sinceUs, moment.nowUs + forUs);
    this.sinceEvent = moment.event;
    this.leadsLost = 0;
    this.span++;
  }

  private beginNow(): void {
    this.begin(0);
  }

  private hasRival({ id, currentTerm }: NodeView): boolean {
    return this.context.ghosts.nodes.some(
      (other) => other.id !== id && other.up && other.role === 'candidate' && other.currentTerm === currentTerm,
    );
  }

  private look(): void {
    const waitUs = this.context.moment.nowUs - Math.max(this.sinceUs, this.leadLostUs);
    if (waitUs >= this.returnsWithinUs) this.judge(waitUs);
  }

  private judge(waitUs: Micros): void {
    const { ghosts } = this.context;
    if (ghosts.leaders.some((each) => this.reachesMajority(each))) return;
    if (waitUs < this.spanUs && !this.couldReturn()) return;
    const [idle] = ghosts.leaders;
    if (idle === undefined) this.reportViolation('no-leader', 'elected no leader');
    else {
      this.reportViolation(
        'leader-without-majority',
        `kept node ${idle.id} as its leader, which is not connected to a majority`,
        idle,
      );
    }
  }

  private couldReturn(): boolean {
    const { lastLeader, splitVoteUs, returnsWithinUs } = this;
    if (lastLeader?.up !== true || !this.reachesMajority(lastLeader)) return false;
    return this.context.moment.nowUs - splitVoteUs >= returnsWithinUs;
  }

  /**
   * Whether the links between a node and a majority of the voters are open in both directions. This is true
   * of any leader that was elected in the current span, because its vote requests and the votes have arrived.
   */
  private reachesMajority({ id }: NodeView): boolean {
    const voters = this.context.ghosts.configuration?.voters ?? [];
    let reached = 0;
    for (const voter of voters) {
      if (voter === id || (!this.cut.has(link(id, voter)) && !this.cut.has(link(voter, id)))) reached++;
    }
    return reached * 2 > voters.length;
  }

  private reportViolation(clause: string, what: string, node?: NodeView): void {
    const connected = this.majority();
    if (connected === undefined) return;
    const message =
      `For ${(this.context.moment.nowUs - this.sinceUs) / 1000} ms, nodes ${connected.join(', ')} (a majority ` +
      `of the voters) were all connected to each other, and there was no other fault. But the cluster ${what}.`;
    const source = 'Howard & Abraham 2020; dissertation §6.2, §9.6';
    this.context.report({
      checker: this,
      clause,
      kinds: ['silence'],
      message,
      source,
      awaitedSince: this.sinceEvent,
      ...(node === undefined ? {} : { node: node.id }),
    });
  }

  /**
   * The connected majority. Undefined if it is unclear whose votes count: during a configuration change, or
   * while some nodes do not know the newest configuration.
   */
  private majority(): readonly NodeId[] | undefined {
    const { ghosts } = this.context;
    const { configuration } = ghosts;
    if (configuration === undefined || configuration.oldVoters !== null || this.cut.size === 0) return undefined;
    for (const node of ghosts.nodes) {
      if (node.up && node.configuration.index !== configuration.index) return undefined;
    }
    const able = configuration.voters.filter(
      (voter) => ghosts.node(voter)?.up === true && this.heardIn[voter] === this.span,
    );
    return majorityAmong(able, configuration.voters.length, this.cut);
  }
}

/** Finds more than half of `size` voters that are all in `able` and connected to each other. */
function majorityAmong(able: readonly NodeId[], size: number, cut: ReadonlySet<number>): readonly NodeId[] | undefined {
  if (size > MOST_VOTERS) return undefined;
  for (let mask = 0; mask < 1 << able.length; mask++) {
    const group = able.filter((_voter, i) => ((mask >> i) & 1) === 1);
    if (group.length * 2 <= size) continue;
    if (group.every((from) => group.every((to) => from === to || !cut.has(link(from, to))))) return group;
  }
  return undefined;
}

function link(from: NodeId, to: NodeId): number {
  return (from << 12) | to;
}
