/**
 * Checks that voters without a leader start elections (Raft §5.2). A voter waits for at most one election timeout after it has
 * heard from the leader of its term, has voted, or has started an election itself. If a majority of the voters waits for several
 * times as long, the cluster has no leader, and nobody tries to change that.
 *
 * This holds whatever the network does, because each node decides it by its own clock. Only a pause can delay it, or a disk that
 * the node waits for.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { isVoter } from '../quorum.ts';
import type { NodeView } from '../views.ts';

/** `limitUs`: several of the longest election timeouts. */
export function standsForElection({ moment, ghosts, report }: CheckContext, limitUs: Micros): Checker {
  /** By node. */
  const nodes: (NodeView | undefined)[] = [];
  /** When each node last had a reason to restart its election timer. Infinity: it leads, and need not hear from anybody. */
  const activeUs: Micros[] = [];
  /** Nodes that ask for pre-votes. They repeat this until they get an answer, and no other fact tells it. */
  const asking = new Set<NodeId>();
  /** The last event in which a node did something about an election. */
  let lastEvent = 0;

  const heard = (id: NodeId): void => {
    const { nowUs } = moment;
    const lastUs = activeUs[id] ?? 0;
    if (nowUs - lastUs > limitUs) look();
    // Until the end of a pause, the node is active by definition.
    if (nowUs > lastUs) activeUs[id] = nowUs;
  };
  const acts = ({ id }: NodeView): void => {
    heard(id);
    lastEvent = moment.event;
  };

  const checker: Checker = {
    name: 'stands-for-election',
    class: 'outcome',

    onBoot(node) {
      nodes[node.id] = node;
      asking.delete(node.id);
      activeUs[node.id] = moment.nowUs;
    },
    onPaused(id, untilUs) {
      heard(id);
      activeUs[id] = Math.max(activeUs[id] ?? 0, untilUs);
    },
    onReceived(from, to, { leader }) {
      if (leader !== null && leader === from) heard(to);
    },
    onDiskAwaited: acts,
    onLeaderNamed: acts,
    onTerm: acts,
    onRole(node, { from }) {
      if (node.role === 'leader') activeUs[node.id] = Infinity;
      else if (from === 'leader') activeUs[node.id] = moment.nowUs;
      acts(node);
    },
    onVote: acts,
    onGrantMade: acts,
    onConfiguration: acts,
    onPreVotes(node, votes) {
      acts(node);
      if (votes === null) asking.delete(node.id);
      else asking.add(node.id);
    },
    onHeal: look,
    onEnd: look,
  };

  function look(): void {
    const { configuration } = ghosts;
    if (configuration === undefined || configuration.oldVoters !== null) return;
    const { voters } = configuration;
    const waiting = voters.filter(waitsTooLong);
    if (waiting.length * 2 <= voters.length) return;
    report({
      checker,
      clause: 'nobody-stands',
      kinds: ['silence'],
      message: `For more than ${limitUs / 1000} ms, a majority of the voters (${waiting.join(', ')}) has heard from no leader of its term. This is several election timeouts, but none of them has started an election.`,
      source: 'Raft §5.2',
      awaitedSince: lastEvent,
    });
  }

  function waitsTooLong(id: NodeId): boolean {
    const node = nodes[id];
    if (node === undefined || !node.up || node.isWaiting || node.role === 'leader' || asking.has(id) || !isVoter(node.configuration, id)) return false;
    const sinceUs = Math.max(activeUs[id] ?? Infinity, moment.freeSinceUs ?? 0);
    return moment.nowUs - sinceUs > limitUs;
  }
  return checker;
}
