/**
 * Elections that interfere with each other.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { type AttackedCluster, moment } from './attack.ts';
import type { PointName } from './points.ts';

/**
 * All messages to a candidate are delayed until the other nodes have moved on. It then receives its votes
 * first, and the messages of the next leader after them.
 */
export function lateVotes(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'becomes-candidate' satisfies PointName, nth: 1 + stream.below(8), side: 'after' };
  const forUs = stream.between(timeoutUs, 4 * timeoutUs);
  return nodes.map((node) => ({ when, type: 'clog', from: node, to: 'subject', forUs }));
}

/** Two nodes start an election at about the same time. */
export function duel(stream: Stream, { nodes, pace }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, stream.pick<PointName>(['becomes-candidate', 'leader-commits', 'becomes-leader']), 4);
  const fire = (): Fault => ({
    when,
    type: 'fireTimer',
    node: stream.pick(nodes),
    timer: 'election',
    afterUs: stream.between(0, 2 * pace.oneWayUs),
  });
  return [fire(), fire()];
}

/**
 * A node is isolated until the heal, so that it misses committed entries. It has the fastest clock. So after
 * the heal, it always starts the first election, but no node may vote for it.
 */
export function hastyStraggler(stream: Stream, { nodes, driftPpm }: AttackedCluster): readonly Fault[] {
  const hasty = stream.pick(nodes);
  const clocks: When = { point: 'becomes-leader' satisfies PointName, nth: 1, side: 'after' };
  const ppm = (node: NodeId): number => (node === hasty ? driftPpm : stream.between(-driftPpm, 0));
  return [
    ...nodes.map((node): Fault => ({ when: clocks, type: 'drift', node, ppm: ppm(node) })),
    { when: moment(stream, 'leader-commits', 4), type: 'isolate', node: hasty, mates: 0 },
  ];
}
