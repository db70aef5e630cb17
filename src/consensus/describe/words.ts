/** Describes configurations, votes and snapshots. */
import type { Configuration, EntryId } from '../../facts/contract.ts';
import { isMember } from '../../facts/quorum.ts';
import { listOf } from '../../system-interface/words.ts';

/** `voters 1, 2 and 3, learner 4`; while it is joint, `old voters 1, 2 and 3, new voters 3, 4 and 5`. */
export function describeConfiguration({ voters, oldVoters, learners }: Configuration): string {
  const all =
    oldVoters === null ? listOf('voter', voters) : `${listOf('old voter', oldVoters)}, ${listOf('new voter', voters)}`;
  return `${all}${learners.length === 0 ? '' : `, ${listOf('learner', learners)}`}`;
}

/**
 * How many of `granted` count: `2 of 3 votes`; while it is joint, `1 of 2 votes of the old voters and 2 of 3 of the
 * new`.
 */
export function describeTally({ voters, oldVoters }: Configuration, granted: readonly number[], votes: string): string {
  const tally = (set: readonly number[]): string => {
    const { length } = set.filter((voter) => granted.includes(voter));
    return `${length} of ${set.length}`;
  };
  if (oldVoters === null) return `${tally(voters)} ${votes}`;
  return `${tally(oldVoters)} ${votes} of the old voters and ${tally(voters)} of the new`;
}

/** The role of a node that is not a voter; else empty. */
export function describeMembership(configuration: Configuration, id: number): string {
  if (configuration.learners.includes(id)) return 'a learner';
  return isMember(configuration, id) ? '' : 'not a member';
}

/** `the snapshot up to index 40 of term 2` */
export function describeSnapshot({ index, term }: EntryId): string {
  return `the snapshot up to index ${index} of term ${term}`;
}

/** `term 2, a vote for node 3` */
export function describeHardState(term: number, votedFor: number | null): string {
  return `term ${term}, ${votedFor === null ? 'no vote' : `a vote for node ${votedFor}`}`;
}
