/**
 * Checks that a healthy cluster answers every request that has reached its leader: operations, reads, membership changes and
 * leadership transfers (Raft §8). Reads from followers must be answered by any node. A node may also answer that it can't help.
 *
 * Time counts only while the cluster is healthy: all links are open, a majority of the voters runs, there is one leader, and no
 * fault or election happens. A request may have to wait until many others have been replicated. So time starts again whenever a
 * node appends or commits an entry that was requested before it. Requests are judged in the order of their arrival.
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
export function requestsAreAnswered({ moment, ghosts, report }: CheckContext, limitUs: Micros): Checker {
  const up = new Set<NodeId>();
  let waiting: Waiting[] = [];
  let closedLinks = 0;
  /** The time of the last trouble, or of the last progress with the first request. */
  let sinceUs = 0;

  const restart = (forUs: Micros): void => {
    if (waiting.length === 0) return;
    const { nowUs } = moment;
    if (nowUs - sinceUs > limitUs) look();
    if (nowUs + forUs > sinceUs) sinceUs = nowUs + forUs;
  };
  const restartNow = (): void => restart(0);
  const forget = (isForgotten: (each: Waiting) => boolean): void => {
    if (waiting.some(isForgotten)) waiting = waiting.filter((each) => !isForgotten(each));
  };
  const leaves = (node: NodeView): void => {
    restartNow();
    up.delete(node.id);
    forget((each) => each.node === node);
  };

  const checker: Checker = {
    name: 'requests-are-answered',
    class: 'outcome',

    onAsked(node, asked, answered) {
      if (answered || (node.role !== 'leader' && !isForAnyNode(asked))) return;
      if (waiting.length === 0) sinceUs = Math.max(sinceUs, moment.nowUs);
      else look();
      waiting.push({ node, asked, behind: node.log.lastIndex, event: moment.event });
    },
    onAnswered(node, asked) {
      const place = waiting.findIndex((each) => each.asked === asked && each.node === node);
      if (place === 0) {
        restartNow();
        waiting.shift();
      } else if (place > 0) {
        waiting.splice(place, 1);
      }
    },
    onAppend(_node, index) {
      if (waiting.length > 0 && index <= (waiting[0]?.behind ?? 0) + 1) restartNow();
    },
    onCommit(_node, previous) {
      if (waiting.length > 0 && previous <= (waiting[0]?.behind ?? 0)) restartNow();
    },
    onChunk: restartNow,

    onBoot({ id }) {
      restartNow();
      up.add(id);
    },
    onCrash: leaves,
    onRetired: leaves,
    onTerm: restartNow,
    /** Clients ask the next leader again. */
    onRole(node) {
      restartNow();
      forget((each) => each.node === node && !isForAnyNode(each.asked));
    },
    onConfiguration: restartNow,
    onTrouble: restart,
    onHeal: restartNow,
    onLink(_from, _to, open) {
      restartNow();
      closedLinks += open ? -1 : 1;
    },
    /** A test request could wake up what the others wait for, so it must not come before their time is up. */
    mayProbe() {
      look();
      return waiting.length === 0 || needsWrite();
    },
    onEnd: look,
  };

  function look(): void {
    const first = waiting[0];
    if (first === undefined || moment.nowUs - Math.max(sinceUs, moment.freeSinceUs ?? 0) <= limitUs) return;
    if (!isHealthy() || needsWrite()) return;
    const { node: { id }, asked: { kind }, event } = first;
    report({
      checker,
      clause: 'no-answer',
      kinds: [kind],
      message: `Node ${id} has not answered ${NAMES[kind]}. For ${(moment.nowUs - sinceUs) / 1000
      } ms, the cluster had a leader, no fault occurred, and nothing happened that the request had to wait for.`,
      source: 'Raft §8, §5.4.3',
      node: id,
      involves: known(event),
      awaitedSince: event,
    });
  }

  function isHealthy(): boolean {
    const [leader, other] = ghosts.leaders;
    return leader !== undefined && other === undefined && closedLinks === 0 && isQuorum(leader.configuration, [...up]);
  }

  /** A leader can serve reads only after it has committed an entry of its term. If it adds none itself, a client must write. */
  function needsWrite(): boolean {
    const [leader] = ghosts.leaders;
    if (leader === undefined || waiting[0]?.asked.kind !== 'read') return false;
    return leader.log.termAt(Math.max(leader.commitIndex, leader.log.firstIndex - 1)) !== leader.currentTerm;
  }
  return checker;
}

function isForAnyNode({ way }: Asked): boolean {
  return way === 'follower' || way === 'stale';
}

const NAMES: { readonly [kind in Asked['kind']]: string } = {
  operation: 'an operation', openSession: 'a request for a session', read: 'a read', change: 'a membership change',
  transfer: 'a leadership transfer', snapshot: 'a request for a snapshot',
};
