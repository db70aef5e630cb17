/**
 * Crashes at moments at which a node has promised something that it has not stored yet. These conditions
 * reveal most bugs: a power loss of all nodes with slow syncs and quick restarts, small batches, and voters
 * that crash around the sync of their vote.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { type AttackedCluster, moment, quick, UNREAD } from './attack.ts';
import type { PointName } from './points.ts';

/** All nodes crash within a few milliseconds of a critical moment, and restart quickly. */
export function powerLoss(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const point = stream.pick<PointName>([
    'leader-appends',
    'becomes-leader',
    'leader-commits',
    'acknowledges',
    'follower-appends',
    'sends-entries',
  ]);
  const when = moment(stream, point, 7);
  const spreadUs = stream.pick([0, pace.oneWayUs, 2 * pace.oneWayUs + pace.syncUs]);
  return nodes.map((node) => ({
    when,
    type: 'crash',
    node,
    afterUs: stream.between(0, spreadUs),
    downUs: quick(stream, timeoutUs),
  }));
}

/** A voter crashes around the sync of its vote. */
export function voterCrash(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = {
    point: stream.pick<PointName>(['grants-vote', 'grants-vote', 'becomes-candidate']),
    nth: 1 + stream.below(12),
    side: stream.pick(['before', 'after', 'after', 'durable']),
  };
  return [
    { when, type: 'crash', node: 'subject', afterUs: stream.between(0, pace.syncUs), downUs: quick(stream, timeoutUs) },
  ];
}

/**
 * A voter crashes while it writes a vote. Soon after its restart, the candidate that it had voted for before asks
 * again, in the same term, but lacks entries by now. The voter must not take this for a repetition. In between, another
 * node was elected without it.
 */
export function voteInterrupted(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 5);
  const candidate = stream.pick(nodes);
  const voter = stream.pick(nodes.filter((node) => node !== candidate));
  const leader = stream.pick(nodes.filter((node) => node !== candidate && node !== voter));
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  const electionUs = stream.between(5, 12) * roundUs;
  const writesUs = 2 * electionUs;
  const standsUs = writesUs + stream.between(electionUs, Math.max(electionUs, Math.floor(timeoutUs / 2)));
  const crashUs = standsUs + stream.below(4 * pace.syncUs);
  const backUs = crashUs + stream.between(1, roundUs);
  const stand = (node: NodeId, afterUs: Micros): Fault => ({
    when,
    type: 'fireTimer',
    node,
    timer: 'election',
    afterUs,
  });
  const write = (value: number): Fault => ({
    when,
    type: 'request',
    node: leader,
    command: { ...UNREAD, value },
    afterUs: writesUs + 1 + value * roundUs,
  });
  return [
    stand(candidate, 1),
    { when, type: 'crash', node: voter, afterUs: electionUs, downUs: electionUs },
    stand(leader, electionUs + 1),
    { when, type: 'isolate', node: candidate, mates: 0, afterUs: writesUs, forUs: backUs - writesUs },
    write(0),
    write(1),
    stand(voter, standsUs),
    { when, type: 'crash', node: voter, afterUs: crashUs, downUs: backUs - crashUs },
    stand(candidate, backUs + stream.below(2 * roundUs)),
  ];
}

/** A node crashes between any two writes, which may belong to the same step. */
export function writeCrash(stream: Stream, { timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { ...moment(stream, 'writes', 9), side: stream.pick(['before', 'after', 'durable']) };
  return [{ when, type: 'crash', node: 'subject', downUs: quick(stream, timeoutUs) }];
}

/** A follower crashes before the records with which it replaces entries are durable. */
export function truncationCrash(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { ...moment(stream, 'truncates', 3), side: 'after' };
  return [
    { when, type: 'crash', node: 'subject', afterUs: stream.below(pace.syncUs), downUs: quick(stream, timeoutUs) },
  ];
}

/** A leader crashes at or soon after a critical moment, perhaps between two of its messages. */
export function leaderCrash(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const point = stream.pick<PointName>(['becomes-leader', 'sends-entries', 'leader-appends', 'leader-commits']);
  const afterUs = stream.pick([0, 0, pace.oneWayUs, 2 * pace.oneWayUs + pace.syncUs]);
  return [
    { when: moment(stream, point, 6), type: 'crash', node: 'subject', afterUs, downUs: quick(stream, timeoutUs) },
  ];
}

/**
 * The leader's disk becomes slower than those of its followers, and the leader can reach only as many
 * followers as it needs to commit. Then it crashes and loses what it had not stored. After the restart, it
 * can reach only the nodes that it could not reach before. In some runs, the leader only has a slow disk and
 * crashes after a commit.
 */
export function slowLeader(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  const slow: When = { point: 'becomes-leader' satisfies PointName, nth: 1 + stream.below(6), side: 'after' };
  const extraUs = stream.between(1, 6) * roundUs;
  const afterUs = stream.between(roundUs, 3 * roundUs);
  const downUs = quick(stream, timeoutUs);
  const mates = Math.floor(nodes.length / 2);
  const strangers = nodes.length - 1 - mates;
  const slowDown: Fault = { when: slow, type: 'slowDisk', node: 'subject', extraUs, forUs: 8 * timeoutUs };
  if (stream.chance(400_000)) {
    return [slowDown, { when: moment(stream, 'leader-commits', 7), type: 'crash', node: 'subject', downUs }];
  }
  return [
    slowDown,
    { when: slow, type: 'isolate', node: 'subject', mates, forUs: afterUs },
    { when: slow, type: 'crash', node: 'subject', afterUs, downUs },
    // Not `-strangers`: that could be -0, which a saved case can't contain.
    { when: slow, type: 'isolate', node: 'subject', mates: 0 - strangers, afterUs, forUs: 4 * timeoutUs },
  ];
}
