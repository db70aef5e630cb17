/**
 * Messages that arrive long after they were sent, or not at all: Raft §5.1, §5.3; dissertation §3.10.
 */
import { at } from '../../base/assert.ts';
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { type AttackedCluster, moment, quick, UNREAD } from './attack.ts';
import type { PointName } from './points.ts';

/**
 * A node crashes right after it has sent something, and the messages arrive much later. Meanwhile, the node may have
 * restarted, and another one may lead.
 */
export function messagesOutliveSender(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const point = stream.pick<PointName>([
    'hands-over',
    'hands-over',
    'sends-entries',
    'grants-vote',
    'becomes-candidate',
  ]);
  const when: When = { ...moment(stream, point, point === 'sends-entries' ? 7 : 3), side: 'before' };
  const forUs = stream.between(Math.floor(timeoutUs / 4), 4 * timeoutUs);
  const afterUs = stream.between(1, pace.oneWayUs + 2 * pace.syncUs);
  return [
    ...heldBack(when, nodes, forUs),
    { when, type: 'crash', node: 'subject', afterUs, downUs: quick(stream, timeoutUs) },
  ];
}

/**
 * A leader crashes, restarts and is elected again, while its last messages are still on their way. It receives the
 * replies to them, and is then isolated.
 */
export function repliesToEarlierLife(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 8);
  const crashUs = stream.between(1, Math.floor(timeoutUs / 4));
  const standsUs = crashUs + stream.pick([2, Math.floor(timeoutUs / 2)]);
  const extraUs = stream.between(timeoutUs, 2 * timeoutUs);
  const apartUs = crashUs + extraUs + 4 * pace.oneWayUs + 2 * pace.syncUs;
  return [
    ...nodes.map((to): Fault => ({ when, type: 'lag', from: 'subject', to, extraUs, forUs: crashUs })),
    { when, type: 'crash', node: 'subject', afterUs: crashUs, downUs: 1 },
    { when, type: 'fireTimer', node: 'subject', timer: 'election', afterUs: standsUs },
    { when, type: 'isolate', node: 'subject', mates: 0, afterUs: apartUs, forUs: 2 * timeoutUs },
  ];
}

/** A node crashes and restarts, while messages to it are on their way. Newer ones overtake them. */
export function messagesOutliveReceiver(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, stream.pick<PointName>(['becomes-leader', 'leader-commits']), 5);
  const node = stream.pick(nodes);
  const forUs = stream.between(1, Math.floor(timeoutUs / 2));
  const extraUs = forUs + stream.between(1, timeoutUs);
  return [
    ...nodes.map((from): Fault => ({ when, type: 'lag', from, to: node, extraUs, forUs })),
    { when, type: 'crash', node, afterUs: forUs, downUs: 1 },
  ];
}

/**
 * A leader is elected again, and then receives the acknowledgements of entries that it has lost in between. Right after
 * that, it can reach only one other node, so it must not commit its next entry.
 */
export function lateAcknowledgements(stream: Stream, cluster: AttackedCluster): readonly Fault[] {
  const { faults, when, node, neighbour, standsUs } = leaderReturns(stream, cluster);
  const forUs = standsUs + stream.between(1, Math.floor(cluster.timeoutUs / 4));
  return [
    ...faults,
    { when, type: 'clog', from: neighbour, to: node, forUs },
    { when, type: 'isolate', node, mates: -1, afterUs: forUs + 1, forUs: Math.ceil(cluster.timeoutUs / 4) },
    { when, type: 'request', node, command: { ...UNREAD, value: 0 }, afterUs: forUs + 2 },
  ];
}

/**
 * A leader is elected again, and can't reach the node that had acknowledged entries which both have lost in between.
 */
export function outdatedAcknowledgements(stream: Stream, cluster: AttackedCluster): readonly Fault[] {
  const { faults, when, node, neighbour, standsUs } = leaderReturns(stream, cluster);
  return [...faults, { when, type: 'clog', from: node, to: neighbour, afterUs: standsUs, forUs: cluster.timeoutUs }];
}

interface Return {
  readonly faults: readonly Fault[];
  readonly when: When;
  readonly node: NodeId;
  readonly neighbour: NodeId;
  /** When the node starts its next election. */
  readonly standsUs: Micros;
}

/**
 * A leader and its neighbour are separated from the others, and some entries reach only these two. These entries are
 * overwritten when the two return. Then the first leader starts an election.
 */
function leaderReturns(stream: Stream, { nodes, timeoutUs }: AttackedCluster): Return {
  const leader = stream.below(nodes.length);
  const [node, neighbour] = [at(nodes, leader), at(nodes, (leader + 1) % nodes.length)];
  const { point, nth, side } = moment(stream, 'leader-appends', 5);
  const when: When = { point, node, nth, side };
  const backUs = stream.between(timeoutUs, Math.floor((timeoutUs * 3) / 2));
  const standsUs = backUs + stream.between(Math.floor(timeoutUs / 4), Math.floor(timeoutUs / 2));
  const faults: readonly Fault[] = [
    { when, type: 'isolate', node, mates: 1, forUs: backUs },
    ...Array.from({ length: 16 }, (_, value): Fault => ({
      when,
      type: 'request',
      node,
      command: { ...UNREAD, value },
      afterUs: 1 + value,
    })),
    { when, type: 'fireTimer', node, timer: 'election', afterUs: standsUs },
  ];
  return { faults, when, node, neighbour, standsUs };
}

/**
 * A request to take over the leadership arrives when another node leads already. That one may be isolated at this
 * moment, so that it does not notice the next election.
 */
export function lateHandover(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'hands-over' satisfies PointName, nth: 1 + stream.below(8), side: 'before' };
  const forUs = stream.between(timeoutUs, 2 * timeoutUs);
  return [
    ...heldBack(when, nodes, forUs),
    { when, type: 'isolate', node: stream.pick(nodes), mates: 0, afterUs: forUs, forUs: timeoutUs },
  ];
}

/**
 * A request to take over the leadership is overtaken by all later messages, and arrives after the leader has given up
 * the transfer. That leader or its successor is then isolated, so that it does not notice the election.
 */
export function abandonedHandover(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'hands-over' satisfies PointName, nth: 1 + stream.below(8), side: 'before' };
  const extraUs = stream.between(timeoutUs, 2 * timeoutUs);
  const node = stream.pick(['subject', stream.pick(nodes)] as const);
  return [
    ...nodes.map((to): Fault => ({ when, type: 'lag', from: 'subject', to, extraUs, forUs: 1 })),
    { when, type: 'isolate', node, mates: 0, afterUs: extraUs + Math.ceil((3 * pace.oneWayUs) / 2), forUs: timeoutUs },
  ];
}

/**
 * Messages to a leader are held back, and a little later it can't reach the others any more. They elect a new leader.
 * Then the old one receives late replies to its own messages first.
 */
export function leaderStalled(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 7);
  const afterUs = stream.between(1, Math.floor(timeoutUs / 2));
  const forUs = stream.between(timeoutUs, 3 * timeoutUs);
  return nodes.flatMap((node): readonly Fault[] => [
    { when, type: 'clog', from: node, to: 'subject', forUs: afterUs + forUs },
    { when, type: 'clog', from: 'subject', to: node, afterUs, forUs },
  ]);
}

/**
 * A follower receives no entries for a while, but still gets heartbeats. Its log may end with entries that the leader
 * does not have.
 */
export function onlyHeartbeats(stream: Stream, { nodes }: AttackedCluster): readonly Fault[] {
  const first = 1 + stream.below(64);
  const to = stream.pick(nodes);
  const count = stream.between(8, 40);
  return Array.from({ length: count }, (_, i): Fault => ({
    when: { point: 'sends-entries' satisfies PointName, nth: first + i, side: 'before' },
    type: 'cut',
    from: 'subject',
    to,
    forUs: 1,
  }));
}

/** All messages of the node at which the fault is triggered arrive after `forUs`. */
function heldBack(when: When, nodes: readonly NodeId[], forUs: number): readonly Fault[] {
  return nodes.map((to) => ({ when, type: 'clog', from: 'subject', to, forUs }));
}
