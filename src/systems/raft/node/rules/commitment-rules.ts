/** Rules for commitment: Raft §5.3, §5.4.2. */
import type { LogIndex } from '../../../../consensus/log/position.ts';
import type { RaftState, Signal } from '../state.ts';

type State = Readonly<RaftState>;

export const commitmentRules = {
  /**
   * Whether the durable entries were written by this node as leader of the current term. Entries that it
   * wrote in an earlier term may have been overwritten in the meantime.
   */
  isOwnWrite(state: State, signal: Signal & { readonly type: 'durable' }): boolean {
    return state.role === 'leader' && signal.term === state.currentTerm;
  },

  /**
   * How far the leader's own log counts: up to the last entry on its own disk. The leader may send entries
   * earlier (diss. §10.2.1), and a quorum of followers can commit them without it. But the leader must not
   * promise what it can lose in a crash.
   */
  ownMatchIndex(state: State): LogIndex {
    return state.durableIndex;
  },

  /**
   * The highest number above `above` that at least `quorum` voters have reached, or 0. `byVoter` contains the
   * number of each voter. For log indexes, this is what can be committed (Raft §5.3; raft.tla
   * AdvanceCommitIndex, agreeIndexes). For rounds, it is the latest confirmed one (diss. §6.4).
   */
  agreedIndex(byVoter: readonly number[], quorum: number, above: number): number {
    let agreed = above;
    for (const reached of byVoter) {
      if (reached <= agreed) continue;
      let others = 0;
      for (const other of byVoter) if (other >= reached) others++;
      if (others >= quorum) agreed = reached;
    }
    return agreed > above ? agreed : 0;
  },

  /**
   * Whether the leader may commit the entries up to `index`, which a quorum has stored. The entry at `index`
   * must be of the leader's own term. Earlier entries are committed with it. An entry of an earlier term can
   * still be overwritten, even if a majority has it: in Fig. 8 (c), S1, S2 and S3 have the entry of term 2,
   * but S5 with its entry of term 3 can win the next election and replace it. Raft §5.4.2; raft.tla
   * AdvanceCommitIndex.
   */
  mayCommit(state: State, index: LogIndex): boolean {
    return state.log.termAt(index) === state.currentTerm;
  },
};
