/**
 * Majorities of one set of voters, or of both sets in a joint configuration (Raft §6). The rules define what
 * a majority is, and who votes.
 */
import type { Adopted } from '../../../consensus/log/configuration.ts';
import type { NodeId } from '../../../protocol.ts';
import type { Rules } from './rules.ts';
import type { Progress, RaftState } from './state.ts';

/**
 * Whether `nodes` contains a majority of each set of voters. Nodes that are no voters are ignored. No node
 * may be listed twice.
 */
export function isQuorum(rules: Rules, { voterSets }: Adopted, nodes: readonly NodeId[]): boolean {
  for (const voters of voterSets) {
    let count = 0;
    for (const node of nodes) if (voters.includes(node)) count++;
    if (count < rules.quorum(voters.length)) return false;
  }
  return true;
}

/** The fields of `Progress` in which a leader waits for a quorum. */
type Field = 'matchIndex' | 'round';

/**
 * The highest number above `above` that a quorum has reached, or 0. `own` is the leader's own number, which
 * counts if the leader is a voter.
 */
export function quorumReached(rules: Rules, state: RaftState, field: Field, own: number, above: number): number {
  let ahead = own > above ? 1 : 0;
  for (const follower of state.progress) if (reached(follower, field) > above) ahead++;
  let lowest = Infinity;
  for (const voters of state.adopted.voterSets) {
    const quorum = rules.quorum(voters.length);
    // A shortcut: after most replies, too few nodes are ahead for any quorum.
    if (ahead < quorum) return 0;
    const agreed = rules.agreedIndex(reachedBy(voters, state, field, own), quorum, above);
    if (agreed < lowest) lowest = agreed;
  }
  return lowest;
}

function reachedBy(voters: readonly NodeId[], state: RaftState, field: Field, own: number): readonly number[] {
  return voters.map((voter) => {
    if (voter === state.id) return own;
    const follower = progressOf(state, voter);
    return follower === undefined ? 0 : reached(follower, field);
  });
}

function reached(follower: Progress, field: Field): number {
  return field === 'round' ? follower.round : follower.matchIndex;
}

export function progressOf(state: RaftState, id: NodeId): Progress | undefined {
  for (const follower of state.progress) if (follower.id === id) return follower;
  return undefined;
}
