/**
 * Leaders that follow each other quickly, each with entries that the next one may not have: Raft Fig. 8 and
 * similar cases.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { Micros } from '../../protocol.ts';
import { type AttackedCluster, moment } from './attack.ts';
import type { PointName } from './points.ts';

/** A leader appends, is isolated with at most two followers, and crashes a little later: Fig. 8 (a). */
export function leaderWithOneMate(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, stream.pick<PointName>(['leader-appends', 'becomes-leader']), 6);
  const lastsUs = stream.between(timeoutUs, 4 * timeoutUs);
  const crashAfterUs = stream.pick([pace.oneWayUs + pace.syncUs, timeoutUs, 2 * timeoutUs]);
  return [
    { when, type: 'isolate', node: 'subject', mates: stream.pick([0, 1, 1, 2]), forUs: lastsUs },
    { when, type: 'crash', node: 'subject', afterUs: crashAfterUs, downUs: stream.between(1, 2 * timeoutUs) },
  ];
}

/** Four leaders in a row are isolated with at most one follower as soon as they are elected, and crash. */
export function leaderChurn(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const first = 1 + stream.below(4);
  return [0, 1, 2, 3].flatMap((later) => {
    const crashAfterUs = stream.between(0, 3 * pace.oneWayUs + pace.syncUs);
    const mates = stream.pick([0, 1, 1]);
    return leaderEnds(first + later, mates, crashAfterUs, stream.between(1, 2 * timeoutUs), timeoutUs);
  });
}

/**
 * Fig. 8: (a) A leader replicates its entry to one follower and crashes. (b) The next leader does not
 * replicate its entry, and crashes for a longer time. (c) A third leader, which may be the first one again,
 * replicates the oldest entry and crashes. (d) The second leader returns and starts an election.
 */
export function figureEight(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  const first = 1 + stream.below(3);
  const backUs = stream.between(timeoutUs, 4 * timeoutUs);
  const third: When = { point: 'becomes-leader' satisfies PointName, nth: first + 2, side: 'after' };
  const second: When = { ...third, nth: first + 1 };
  return [
    ...leaderEnds(first, 1, roundUs + stream.below(roundUs), stream.between(1, timeoutUs), timeoutUs),
    ...leaderEnds(first + 1, 0, 2 * pace.syncUs, backUs, timeoutUs),
    {
      when: third,
      type: 'crash',
      node: 'subject',
      afterUs: stream.between(roundUs, 4 * roundUs),
      downUs: 4 * timeoutUs,
    },
    {
      when: second,
      type: 'fireTimer',
      node: 'subject',
      timer: 'election',
      afterUs: backUs + stream.below(2 * timeoutUs),
    },
  ];
}

/** Isolates the nth leader with `mates` other nodes as soon as it is elected, and then crashes it. */
function leaderEnds(
  nth: number,
  mates: number,
  crashAfterUs: Micros,
  downUs: Micros,
  timeoutUs: Micros,
): readonly Fault[] {
  const when: When = { point: 'becomes-leader' satisfies PointName, nth, side: 'after' };
  return [
    { when, type: 'isolate', node: 'subject', mates, forUs: crashAfterUs + Math.min(downUs, timeoutUs) },
    { when, type: 'crash', node: 'subject', afterUs: crashAfterUs, downUs },
  ];
}

/** A leader has replicated only entries of earlier terms when it crashes: Fig. 8 (d). */
export function olderEntryResent(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'resends-older-entry', 4);
  const roundUs = 2 * pace.oneWayUs + pace.syncUs;
  const afterUs = stream.between(Math.floor(roundUs / 2), 2 * roundUs);
  return [
    { when, type: 'crash', node: 'subject', afterUs, downUs: stream.between(1, 3 * timeoutUs) },
    { when, type: 'restart', node: stream.pick(nodes), afterUs: stream.between(0, timeoutUs) },
    {
      when,
      type: 'fireTimer',
      node: stream.pick(nodes),
      timer: 'election',
      afterUs: afterUs + stream.below(timeoutUs),
    },
  ];
}
