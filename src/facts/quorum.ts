/**
 * Computes majorities of a configuration. While it is joint, a majority of the old voters is needed too (Raft
 * §6). Nodes have their own code for this. Checkers must not use it, because they would share its bugs.
 */
import type { NodeId } from '../protocol.ts';
import type { Configuration } from './contract.ts';

export function isVoter({ voters, oldVoters }: Configuration, node: NodeId): boolean {
  return voters.includes(node) || oldVoters?.includes(node) === true;
}

export function isMember(configuration: Configuration, node: NodeId): boolean {
  return isVoter(configuration, node) || configuration.learners.includes(node);
}

export function membersOf({ voters, oldVoters, learners }: Configuration): readonly NodeId[] {
  return [...new Set([...voters, ...(oldVoters ?? []), ...learners])];
}

/** Returns the first set of voters in which `nodes` are not a majority. Undefined: there is none. */
export function setWithoutMajority(
  { voters, oldVoters }: Configuration,
  nodes: readonly NodeId[],
): readonly NodeId[] | undefined {
  if (!isMajority(voters, nodes)) return voters;
  return oldVoters === null || isMajority(oldVoters, nodes) ? undefined : oldVoters;
}

/** Whether `nodes` contain a majority of each set of voters. */
export function isQuorum(configuration: Configuration, nodes: readonly NodeId[]): boolean {
  return setWithoutMajority(configuration, nodes) === undefined;
}

function isMajority(voters: readonly NodeId[], nodes: readonly NodeId[]): boolean {
  let count = 0;
  for (const voter of voters) if (nodes.includes(voter)) count++;
  return count * 2 > voters.length;
}

export function isSameConfiguration(one: Configuration, other: Configuration): boolean {
  return (
    isSameList(one.voters, other.voters) &&
    isSameList(one.oldVoters, other.oldVoters) &&
    isSameList(one.learners, other.learners)
  );
}

/** Nodes usually share their configurations, so the same object is the common case. */
function isSameList(one: readonly NodeId[] | null, other: readonly NodeId[] | null): boolean {
  return one === other || one?.join() === other?.join();
}

/** `1, 2, 3`, or for a joint configuration `1, 2 (old) and 1, 2, 3 (new)`. */
export function inWords({ voters, oldVoters }: Configuration): string {
  return oldVoters === null ? voters.join(', ') : `${oldVoters.join(', ')} (old) and ${voters.join(', ')} (new)`;
}
