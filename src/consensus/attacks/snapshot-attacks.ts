/**
 * Snapshots that are interrupted: Raft §7.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import { type AttackedCluster, moment, quick } from './attack.ts';
import type { PointName } from './points.ts';

/** A node crashes between writing a snapshot and trimming its log, or a leader crashes while it sends one. */
export function snapshotCrash(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const point = stream.pick<PointName>(['writes-snapshot', 'trims-log', 'sends-snapshot']);
  const when: When = {
    point,
    nth: 1 + stream.below(12),
    side: point === 'sends-snapshot' ? 'after' : stream.pick(['after', 'after', 'durable']),
  };
  const afterUs = stream.pick([0, stream.between(0, pace.syncUs), 2 * pace.oneWayUs]);
  return [{ when, type: 'crash', node: 'subject', afterUs, downUs: quick(stream, timeoutUs) }];
}

/**
 * A follower misses so many entries that it needs a snapshot. It crashes soon after it has returned, and
 * loses the part that it has received. The leader must notice that and start again.
 */
export function laggardCrash(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 6);
  const node = stream.pick(nodes);
  const forUs = stream.between(timeoutUs, 4 * timeoutUs);
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  return [
    { when, type: 'isolate', node, mates: 0, forUs },
    { when, type: 'crash', node, afterUs: forUs + stream.between(0, 8 * roundUs), downUs: quick(stream, timeoutUs) },
  ];
}

/**
 * Followers miss a few entries, one after the other. The leader compacts these entries immediately, so it
 * must send a snapshot to each follower.
 */
export function laggards(stream: Stream, { nodes, pace }: AttackedCluster): readonly Fault[] {
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  return [1, 2, 3, 4].map(() => ({
    when: moment(stream, 'leader-commits', 9),
    type: 'isolate',
    node: stream.pick(nodes),
    mates: 0,
    forUs: stream.between(1, 4) * roundUs,
  }));
}
