/**
 * Membership changes and leadership transfers that are interrupted: Raft §6; dissertation §3.10, ch. 4.
 */
import type { Stream } from '../../base/random.ts';
import type { Fault, FaultAction } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import type { Request } from '../log/command.ts';
import { type AttackedCluster, quick } from './attack.ts';
import type { PointName } from './points.ts';

/**
 * A leader appends a membership change, and is immediately isolated with few other nodes or none. This lasts
 * long enough for the others to elect a leader that does not know the change. The bug in single-server
 * changes that was found in 2015 begins like this.
 */
export function changeCutOff(stream: Stream, { timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = changes(1 + stream.below(4), stream.pick(['before', 'after']));
  const forUs = stream.between(timeoutUs, 4 * timeoutUs);
  const cutOff: Fault = { when, type: 'isolate', node: 'subject', mates: stream.pick([0, 0, 1, -1, 2]), forUs };
  if (stream.chance(500_000)) return [cutOff];
  return [
    cutOff,
    { when, type: 'fireTimer', node: 'subject', timer: 'election', afterUs: forUs + stream.below(timeoutUs) },
  ];
}

/** A leader crashes or is isolated soon after it has asked another node to take over. */
export function handoverBroken(stream: Stream, { pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'hands-over' satisfies PointName, nth: 1 + stream.below(4), side: 'after' };
  const afterUs = stream.between(0, 2 * pace.oneWayUs + pace.syncUs);
  if (stream.chance(500_000)) {
    return [{ when, type: 'isolate', node: 'subject', mates: stream.pick([0, 1, 2]), afterUs, forUs: 2 * timeoutUs }];
  }
  return [{ when, type: 'crash', node: 'subject', afterUs, downUs: quick(stream, timeoutUs) }];
}

/** A random node crashes during a leadership transfer. It may be the one that is to take over. */
export function handoverMissed(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when: When = { point: 'hands-over' satisfies PointName, nth: 1 + stream.below(12), side: 'before' };
  return [{ when, type: 'crash', node: stream.pick(nodes), downUs: stream.between(1, 2 * timeoutUs) }];
}

/** A new voter is requested right after an election, before the leader has committed an entry of its term. */
export function hastyAddition(stream: Stream, { spares, pace }: AttackedCluster): readonly Fault[] {
  if (spares.length === 0) return [];
  const when: When = { point: 'becomes-leader' satisfies PointName, nth: 1 + stream.below(6), side: 'after' };
  return [{ when, ...addition(stream, spares), afterUs: stream.below(pace.oneWayUs) }];
}

/** A new voter is requested during another membership change, as if there were two operators. */
export function secondAddition(stream: Stream, { spares, pace }: AttackedCluster): readonly Fault[] {
  if (spares.length === 0) return [];
  const when = changes(1 + stream.below(4), 'after');
  return [{ when, ...addition(stream, spares), afterUs: stream.below(2 * pace.oneWayUs) }];
}

/**
 * A leader that has appended a change is separated with the nodes that it may be adding, and at most one
 * voter. The other nodes elect a new leader. In some runs, this one starts a change too, and is separated
 * with other new nodes when the first leader returns. If the rules of membership changes are broken, one
 * cluster becomes two.
 */
export function newcomersApart(stream: Stream, { nodes, spares, timeoutUs }: AttackedCluster): readonly Fault[] {
  if (spares.length === 0) return [];
  const nth = 1 + stream.below(3);
  const voters = nodes.filter((node) => !spares.includes(node));
  const firstUs = stream.between(timeoutUs, 4 * timeoutUs);
  const half = stream.chance(500_000) ? spares : some(stream, spares);
  const faults: Fault[] = [
    {
      when: changes(nth, stream.pick(['before', 'after'])),
      ...apart([...half, ...mates(stream, voters)], nodes, firstUs),
    },
  ];
  if (stream.chance(400_000)) return faults;
  const others = spares.filter((spare) => !half.includes(spare));
  const secondUs = stream.between(timeoutUs, 4 * timeoutUs);
  faults.push({
    when: changes(nth + 1, stream.pick(['before', 'after'])),
    ...apart([...others, ...some(stream, voters)], nodes, secondUs),
  });
  if (stream.chance(500_000)) return faults;
  const when: When = { point: 'becomes-leader' satisfies PointName, nth: 1 + nth, side: 'after' };
  return [...faults, { when, ...addition(stream, others.length === 0 ? spares : others), afterUs: 1 }];
}

function changes(nth: number, side: When['side']): When {
  return { point: 'changes-membership' satisfies PointName, nth, side };
}

function addition(stream: Stream, spares: readonly NodeId[]): FaultAction {
  const command = { type: 'addVoter', node: stream.pick(spares) } as const satisfies Request;
  return { type: 'request', node: 'subject', command };
}

/**
 * Puts the node at which the fault is triggered (`subject`) and `company` on one side, and all others on the
 * other side. If both groups contain the subject, the first one counts.
 */
function apart(company: readonly NodeId[], nodes: readonly NodeId[], forUs: number): FaultAction {
  return {
    type: 'partition',
    groups: [['subject', ...company], nodes.filter((node) => !company.includes(node))],
    forUs,
  };
}

function mates(stream: Stream, voters: readonly NodeId[]): readonly NodeId[] {
  return stream.chance(600_000) ? [] : [stream.pick(voters)];
}

/** Returns about half of the nodes. */
function some(stream: Stream, nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter(() => stream.chance(500_000));
}
