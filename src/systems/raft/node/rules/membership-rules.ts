/**
 * Rules for membership: Raft §6, diss. ch. 4. Which configuration a node uses, and which change may begin.
 */
import { type Adopted, isVoter } from '../../../../consensus/log/configuration.ts';
import { configurationFor, objectionTo } from '../../../../consensus/log/membership-change.ts';
import type { Progress, RaftState } from '../state.ts';

type State = Readonly<RaftState>;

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

  /** Why a change is impossible or unnecessary in a configuration. Null if it is fine. */
  objectionTo,

  /** The configuration with which a change begins: the new one (diss. §4.1), or a joint one (Raft §6). */
  changed: configurationFor,

  /**
   * Whether the leader must step down, because a configuration without it is committed. Until the commit it
   * leads a cluster of which it is not a member, and does not count itself. Raft §6; diss. §4.2.2.
   */
  isRemoved(state: State): boolean {
    return state.adopted.index <= state.commitIndex && !isVoter(state.adopted.configuration, state.id);
  },
};
