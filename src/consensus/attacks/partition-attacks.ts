/**
 * Partial partitions that last until the heal. Nodes can reach some of the others but not all, or a link
 * works in only one direction (Howard & Abraham 2020; dissertation §6.2, §9.6).
 */
import type { Stream } from '../../base/random.ts';
import type { Fault } from '../../kernel/plan.ts';
import type { When } from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { type AttackedCluster, moment, UNREAD } from './attack.ts';

/**
 * The other nodes hear a leader, but it hears at most one of them. So it usually can't commit anything, but
 * the others do not start an election.
 */
export function deafLeader(stream: Stream, { nodes }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 5);
  const hears = new Set(stream.chance(500_000) ? [stream.pick(nodes)] : []);
  return nodes.filter((node) => !hears.has(node)).map((node) => ({ when, type: 'cut', from: node, to: 'subject' }));
}

/**
 * A leader and some other nodes can't reach each other, while all other links work. A single such node is
 * enough to depose the leader, unless voters ignore its vote requests.
 */
export function leaderMissedBySome(stream: Stream, { nodes }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 5);
  const missing = new Set(Array.from({ length: stream.between(1, nodes.length - 2) }, () => stream.pick(nodes)));
  return [...missing].flatMap((node): readonly Fault[] => [
    { when, type: 'cut', from: node, to: 'subject' },
    { when, type: 'cut', from: 'subject', to: node },
  ]);
}

/**
 * A leader no longer hears anybody. All others start an election at the same moment, so that none of them wins. They
 * have no leader then, but still receive the messages of the old one.
 */
export function unheardElection(stream: Stream, { nodes, pace, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 4);
  const forUs = stream.between(4, 12) * timeoutUs;
  return [
    ...nodes.map((node): Fault => ({ when, type: 'cut', from: node, to: 'subject', forUs })),
    ...nodes.map((node): Fault => ({
      when,
      type: 'fireTimer',
      node,
      timer: 'election',
      afterUs: 1 + stream.below(Math.ceil(pace.oneWayUs / 4)),
    })),
  ];
}

/**
 * One node can't be reached until the heal. Again and again, another one loses contact for a short time, and the leader
 * adds an entry then. Of three nodes, only this leader can win the next election, so the other one must vote for it
 * soon.
 */
export function contactLost(stream: Stream, { nodes, timeoutUs }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 3);
  const away = stream.pick(nodes);
  const others = nodes.filter((node) => node !== away);
  const node = stream.pick(others);
  const times = Array.from({ length: CONTACTS_LOST }, (_, i) => 4 * (i + 1) * timeoutUs);
  return [
    { when, type: 'isolate', node: away, mates: 0 },
    ...times.flatMap((afterUs, value): readonly Fault[] => [
      {
        when,
        type: 'isolate',
        node,
        mates: 0,
        afterUs,
        forUs: stream.between(Math.floor(timeoutUs / 8), Math.floor(timeoutUs / 2)),
      },
      ...others.map((leader): Fault => ({
        when,
        type: 'request',
        node: leader,
        command: { ...UNREAD, value },
        afterUs: afterUs + 1,
      })),
    ]),
  ];
}

const CONTACTS_LOST = 8;

/** Each link is cut with the same probability, in one direction or in both. */
export function scatteredCuts(stream: Stream, { nodes }: AttackedCluster): readonly Fault[] {
  const when = moment(stream, 'leader-commits', 5);
  const chance = stream.pick([100_000, 250_000, 400_000]);
  const bothWays = stream.chance(500_000);
  const faults: Fault[] = [];
  for (const from of nodes) {
    for (const to of nodes) {
      if (from === to || (bothWays && from > to) || !stream.chance(chance)) continue;
      faults.push(cut(when, from, to));
      if (bothWays) faults.push(cut(when, to, from));
    }
  }
  return faults;
}

function cut(when: When, from: NodeId, to: NodeId): Fault {
  return { when, type: 'cut', from, to };
}
