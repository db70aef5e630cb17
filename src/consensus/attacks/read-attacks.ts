/**
 * Deposed leaders that do not know it yet, while clients read from them: dissertation §6.4.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { Ppm, When } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { type AttackedCluster, moment } from './attack.ts';
import type { PointName } from './points.ts';

/** A leader is isolated and does not know it. Clients may still reach it, and its reads become stale. */
export function leaderAlone(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, stream.pick<PointName>(['leader-commits', 'becomes-leader']), 6);
  const afterUs = stream.between(0, 4 * pace.oneWayUs);
  return [
    { when, type: 'isolate', node: 'subject', mates: 0, afterUs, forUs: stream.between(timeoutUs, 5 * timeoutUs) },
  ];
}

/** A leader is isolated, and one or two nodes start an election although they have just heard from it. */
export function leaderUsurped(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 7);
  const afterUs = stream.between(0, 4 * pace.oneWayUs);
  const usurpers = [stream.pick(nodes), stream.pick(nodes)];
  return [
    { when, type: 'isolate', node: 'subject', mates: 0, afterUs, forUs: stream.between(timeoutUs, 3 * timeoutUs) },
    ...usurpers.map((node): Fault => ({
      when,
      type: 'fireTimer',
      node,
      timer: 'election',
      afterUs: afterUs + stream.between(1, 4 * pace.oneWayUs),
    })),
  ];
}

/**
 * A leader has asked another node to take over, and is isolated when the request has arrived. It does not notice that
 * it is deposed.
 */
export function handoverUnnoticed(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'hands-over' satisfies PointName, nth: 1 + stream.below(8), side: 'after' };
  const afterUs = pace.oneWayUs + stream.below(2 * pace.oneWayUs);
  return [{ when, type: 'isolate', node: 'subject', mates: 0, afterUs, forUs: timeoutUs }];
}

/** A leader is paused, as by a long garbage collection. When it continues, it has missed an election. */
export function leaderPaused(stream: Stream, { timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, stream.pick<PointName>(['leader-commits', 'sends-entries']), 7);
  return [{ when, type: 'pause', node: 'subject', forUs: stream.between(timeoutUs, 3 * timeoutUs) }];
}

/**
 * Each write blocks an isolated leader for less than an election timeout. Only several writes together outlast its
 * lease.
 */
export function leaderBlocked(stream: Stream, { timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 6);
  const blockUs = stream.between(Math.floor(timeoutUs / 3), Math.floor((timeoutUs * 2) / 3));
  const forUs = stream.between(2 * timeoutUs, 4 * timeoutUs);
  return [
    { when, type: 'blockingDisk', node: 'subject', blockUs, forUs },
    { when, type: 'isolate', node: 'subject', mates: 0, forUs },
  ];
}

/**
 * The leader's clock is as slow as allowed, and all others are as fast as allowed. So its lease lasts
 * longest, while the election timeouts of the others are shortest.
 */
export function clocksApart(stream: Stream, { nodes, driftPpm }: AttackedCluster): readonly Fault[] {
  return apart(moment(stream, 'becomes-leader', 3), nodes, driftPpm);
}

/** The clocks differ as in `clocksApart`. The leader is isolated, and the others soon elect a new one. */
export function leaseOutlived(stream: Stream, { nodes, driftPpm, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'becomes-leader', 3);
  const afterUs = stream.between(Math.floor(timeoutUs / 2), 4 * timeoutUs);
  return [
    ...apart(when, nodes, driftPpm),
    { when, type: 'isolate', node: 'subject', mates: 0, afterUs, forUs: 2 * timeoutUs },
  ];
}

function apart(when: When, nodes: readonly NodeId[], ppm: Ppm): readonly Fault[] {
  return [
    ...nodes.map((node): Fault => ({ when, type: 'drift', node, ppm })),
    { when, type: 'drift', node: 'subject', ppm: -ppm },
  ];
}
