/**
 * Rules for membership: Raft §6, diss. ch. 4. Which configuration a node uses, and which change may begin.
 */
import type { NodeId } from '../../../../protocol.ts';
import type { OperatorRequest } from '../../../../consensus/log/command.ts';
import { type Adopted, ascending, type Configuration, isVoter } from '../../../../consensus/log/configuration.ts';
import type { Refusal } from '../../../../consensus/log/refusals.ts';
import type { Progress, RaftState } from '../state.ts';

type State = Readonly<RaftState>;

/** The requests that change who belongs to the cluster. */
export type Change = Exclude<OperatorRequest, { readonly type: 'transferLeadership' | 'takeSnapshot' }>;

export const membershipRules = {
  /**
   * The configuration that a node uses: "the latest configuration in its log, regardless of whether the entry
   * is committed" (Raft §6). If a node waited for the commit, it could count votes by the old configuration,
   * while the nodes that committed the new one already elect by it.
   */
  inForce(state: State): Adopted | undefined {
    return state.configurations.at(-1);
  },

  /**
   * Whether an earlier change is not finished. With two changes at once, their majorities need not have a
   * node in common. diss. §4.1.
   */
  isChangeInProgress(state: State): boolean {
    return state.adopted.index > state.commitIndex || state.adopted.configuration.oldVoters !== null;
  },

  /**
   * Whether the leader has committed an entry of its own term. Before that, a change by an earlier leader may
   * still be committed, and the majorities of the two changes need not have a node in common. This was the
   * bug of 2015. diss. §4.1, erratum.
   */
  hasCommittedInTerm(state: State): boolean {
    return state.log.termAt(state.commitIndex) === state.currentTerm;
  },

  /** Whether a learner has enough of the log to become a voter without delaying the others. diss. §4.2.1. */
  isCaughtUp(state: State, { mode, matchIndex }: Progress): boolean {
    return mode === 'replicate' && matchIndex + state.settings.maxBatchEntries >= state.log.lastIndex;
  },

  /** Why a change is impossible or unnecessary in this configuration. Null if it is fine. */
  objectionTo({ voters, learners }: Configuration, change: Change): Refusal | null {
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
  },

  /**
   * The configuration with which a change begins. To add or remove one voter, this is the new configuration
   * itself, because any two majorities of the old and the new one have a node in common (diss. §4.1). For any
   * other change, it is the joint configuration of both (Raft §6).
   */
  changed({ voters, learners }: Configuration, change: Change): Configuration {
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
  },

  /**
   * Whether the leader must step down, because a configuration without it is committed. Until the commit it
   * leads a cluster of which it is not a member, and does not count itself. Raft §6; diss. §4.2.2.
   */
  isRemoved(state: State): boolean {
    return state.adopted.index <= state.commitIndex && !isVoter(state.adopted.configuration, state.id);
  },
};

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
