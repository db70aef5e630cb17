/** Which changes of the members are possible, and to which configuration they lead: Raft §6, diss. ch. 4. */
import type { NodeId } from '../../protocol.ts';
import type { OperatorRequest } from './command.ts';
import { ascending, type Configuration } from './configuration.ts';
import type { Refusal } from './refusals.ts';

/** The requests that change who belongs to the cluster. */
export type MembershipChange = Exclude<OperatorRequest, { readonly type: 'transferLeadership' | 'takeSnapshot' }>;

/** Why a change is impossible or unnecessary in this configuration. Null if it is fine. */
export function objectionTo({ voters, learners }: Configuration, change: MembershipChange): Refusal | null {
  switch (change.type) {
    case 'addLearner':
      if (voters.includes(change.node)) return 'already-a-voter';
      return learners.includes(change.node) ? 'already-a-learner' : null;
    case 'promoteLearner':
      return learners.includes(change.node) ? null : 'not-a-learner';
    case 'addVoter':
      return voters.includes(change.node) ? 'already-a-voter' : null;
    case 'removeNode':
      if (voters.includes(change.node)) return voters.length === 1 ? 'would-leave-no-voter' : null;
      return learners.includes(change.node) ? null : 'not-a-member';
    case 'changeVoters':
      if (change.voters.length === 0) return 'would-leave-no-voter';
      return isSame(voters, change.voters) ? 'nothing-to-change' : null;
  }
}

/**
 * The configuration with which a change begins. To add or remove one voter, this is the new configuration
 * itself, because any two majorities of the old and the new one have a node in common (diss. §4.1). For any
 * other change, it is the joint configuration of both (Raft §6).
 */
export function configurationFor({ voters, learners }: Configuration, change: MembershipChange): Configuration {
  switch (change.type) {
    case 'addLearner':
      return simple(voters, [...learners, change.node]);
    case 'promoteLearner':
    case 'addVoter':
      return simple([...voters, change.node], without(learners, change.node));
    case 'removeNode':
      return simple(without(voters, change.node), without(learners, change.node));
    case 'changeVoters': {
      const learning = learners.filter((node) => !change.voters.includes(node));
      return { voters: ascending([...new Set(change.voters)]), oldVoters: voters, learners: learning };
    }
  }
}

function simple(voters: readonly NodeId[], learners: readonly NodeId[]): Configuration {
  return { voters: ascending(voters), oldVoters: null, learners: ascending(learners) };
}

function without(nodes: readonly NodeId[], node: NodeId): readonly NodeId[] {
  return nodes.filter((other) => other !== node);
}

/** Compares two lists as sets, so that duplicates do not matter. */
function isSame(ones: readonly NodeId[], others: readonly NodeId[]): boolean {
  return ones.every((node) => others.includes(node)) && others.every((node) => ones.includes(node));
}
