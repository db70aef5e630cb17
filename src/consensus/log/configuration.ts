/**
 * The members of the cluster: Raft §6, dissertation ch. 4. A configuration is an entry of the log, and each
 * node uses the newest one in its log, committed or not. `membership-change.ts` says which changes are possible.
 */
import { hashText, hashWords } from '../../base/digest.ts';
import type { NodeId } from '../../protocol.ts';
import type { LogIndex } from './position.ts';

/** Plain JSON, as used in entries, snapshots and messages. All lists are in ascending order. */
export interface Configuration {
  /** The nodes that count for elections and for commitment. */
  readonly voters: readonly NodeId[];
  /**
   * In a joint configuration: the voters of the previous configuration, of which a majority is needed, too.
   * Otherwise null.
   */
  readonly oldVoters: readonly NodeId[] | null;
  /** Nodes that receive the log but do not count. diss. §4.2.1. */
  readonly learners: readonly NodeId[];
}

/** A configuration in use on a node. */
export interface Adopted {
  /** The index of its entry in the log. 0 for the initial configuration. */
  readonly index: LogIndex;
  readonly configuration: Configuration;
  /** The sets of voters in each of which a majority is needed. They are computed once. */
  readonly voterSets: readonly (readonly NodeId[])[];
}

export function isVoter({ voters, oldVoters }: Configuration, node: NodeId): boolean {
  return voters.includes(node) || oldVoters?.includes(node) === true;
}

/** All nodes to which a leader replicates, in ascending order. */
export function membersOf({ voters, oldVoters, learners }: Configuration): readonly NodeId[] {
  return ascending([...new Set([...voters, ...(oldVoters ?? []), ...learners])]);
}

export function ascending(nodes: readonly NodeId[]): readonly NodeId[] {
  return nodes.toSorted((one, other) => one - other);
}

export function hashConfiguration({ voters, oldVoters, learners }: Configuration): number {
  let hash = oldVoters === null ? hashText('simple') : hashNodes(hashText('joint'), oldVoters);
  hash = hashNodes(hash, voters);
  return hashNodes(hash, learners);
}

function hashNodes(basis: number, nodes: readonly NodeId[]): number {
  let hash = hashWords(basis, nodes.length);
  for (const node of nodes) hash = hashWords(hash, node);
  return hash;
}
