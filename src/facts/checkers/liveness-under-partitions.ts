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
import type { NodeView } from '../views.ts';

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
 * before a follower may time out. `returnsWithinUs`: if the last leader is in contact with a majority, there must be a leader after this
 * time. It has the newest log, so only a split vote can prevent its election.
 */
export function livenessUnderPartitions(
  { moment, ghosts, report }: CheckContext, spanUs: Micros, lateUs: Micros, returnsWithinUs = spanUs,
): Checker {
  const nodes = new Map<NodeId, NodeView>();
  const cut = new Set<number>();
  /** Counts the spans. */
  let span = 0;
  /** By node: the last span in which it received a message. A script can hold back all messages. */
  const heardIn: (number | undefined)[] = [];
  /** By node; undefined if it is not a leader. */
  const leads: (Lead | undefined)[] = [];
  let sinceUs = 0;
  /** The event in which the span began, or the one that caused the trouble before it. */
  let sinceEvent = 0;
  let leadLostUs = 0;
  let leadsLost = 0;
  let lastLeader: NodeView | undefined;
  let splitVoteUs = 0;

  /** Ends the current span because of trouble that lasts for `forUs`. The next span begins after it. */
  const begin = (forUs: Micros): void => {
    look();
    sinceUs = Math.max(sinceUs, moment.nowUs + forUs);
    sinceEvent = moment.event;
    leadsLost = 0;
    span++;
  };
  const beginNow = (): void => begin(0);

  const checker: Checker = {
    name: 'liveness-under-partitions',
    class: 'outcome',

    onLink(from, to, open) {
      beginNow();
      if (open) cut.delete(link(from, to));
      else cut.add(link(from, to));
    },
    onTrouble: begin,
    onHeal: beginNow,
    onBoot(node) {
      nodes.set(node.id, node);
      beginNow();
    },
    onCrash: beginNow,
    onRetired: beginNow,
    onRefusedToRun: beginNow,
    onConfiguration: beginNow,
    onAsked(_node, { kind }) {
      if (kind === 'transfer') beginNow();
    },

    onReceived(from, to) {
      const lead = leads[from];
      if (lead !== undefined) {
        // The followers of a new leader have waited for its messages only since its election.
        if (cut.size > 0 && moment.nowUs - (lead.arrivedUs[to] ?? lead.sinceUs) > lateUs) beginNow();
        lead.arrivedUs[to] = moment.nowUs;
      }
      if (cut.size === 0) return;
      heardIn[to] = span;
      look();
    },
    onRole(node, { from }) {
      leads[node.id] = node.role === 'leader' ? { sinceUs: moment.nowUs, arrivedUs: [] } : undefined;
      if (node.role === 'leader') lastLeader = node;
      if (node.role === 'candidate' && returnsWithinUs < spanUs && hasRival(node)) splitVoteUs = moment.nowUs;
      if (from !== 'leader') return;
      leadLostUs = moment.nowUs;
      if (moment.nowUs - sinceUs > spanUs) beginNow();
      if (++leadsLost >= RESTLESS) tell('leader-does-not-stay', `lost its leader ${leadsLost} times`, node);
    },
    onEnd: look,
  };

  function hasRival({ id, currentTerm }: NodeView): boolean {
    return [...nodes.values()].some((other) => other.id !== id && other.up && other.role === 'candidate' && other.currentTerm === currentTerm);
  }

  function look(): void {
    const waitUs = moment.nowUs - Math.max(sinceUs, leadLostUs);
    if (waitUs >= returnsWithinUs) judge(waitUs);
  }

  function judge(waitUs: Micros): void {
    if (ghosts.leaders.some(reachesMajority)) return;
    if (waitUs < spanUs && !couldReturn()) return;
    const [idle] = ghosts.leaders;
    if (idle === undefined) tell('no-leader', 'elected no leader');
    else tell('leader-without-majority', `kept node ${idle.id} as its leader, which is not connected to a majority`, idle);
  }

  function couldReturn(): boolean {
    return lastLeader?.up === true && reachesMajority(lastLeader) && moment.nowUs - splitVoteUs >= returnsWithinUs;
  }

  /**
   * Whether the links between a node and a majority of the voters are open in both directions. This is true
   * of any leader that was elected in the current span, because its vote requests and the votes have arrived.
   */
  function reachesMajority({ id }: NodeView): boolean {
    const voters = ghosts.configuration?.voters ?? [];
    let reached = 0;
    for (const voter of voters) if (voter === id || (!cut.has(link(id, voter)) && !cut.has(link(voter, id)))) reached++;
    return reached * 2 > voters.length;
  }

  function tell(clause: string, what: string, node?: NodeView): void {
    const connected = majority();
    if (connected === undefined) return;
    const message = `For ${(moment.nowUs - sinceUs) / 1000} ms, nodes ${connected.join(', ')} (a majority of the voters) were all connected to each other, and there was no other fault. But the cluster ${what}.`;
    const source = 'Howard & Abraham 2020; dissertation §6.2, §9.6';
    report({
      checker, clause, kinds: ['silence'], message, source, awaitedSince: sinceEvent, ...(node === undefined ? {} : { node: node.id }),
    });
  }

  /**
   * The connected majority. Undefined if it is unclear whose votes count: during a configuration change, or
   * while some nodes do not know the newest configuration.
   */
  function majority(): readonly NodeId[] | undefined {
    const { configuration } = ghosts;
    if (configuration === undefined || configuration.oldVoters !== null || cut.size === 0) return undefined;
    for (const node of nodes.values()) {
      if (node.up && node.configuration.index !== configuration.index) return undefined;
    }
    const able = configuration.voters.filter((voter) => nodes.get(voter)?.up === true && heardIn[voter] === span);
    return majorityAmong(able, configuration.voters.length, cut);
  }
  return checker;
}

/** Finds more than half of `size` voters that are all in `able` and connected to each other. */
function majorityAmong(
  able: readonly NodeId[], size: number, cut: ReadonlySet<number>,
): readonly NodeId[] | undefined {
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
