/** Bugs in membership changes: Raft §6; dissertation ch. 4. */
import { type Configuration, isVoter } from '../../../consensus/log/configuration.ts';
import { rules } from '../node/rules.ts';
import { sharing } from './raft-variant.ts';

export const membershipMutants = sharing({ area: 'membership', profile: 'membership' }, [
  {
    id: 'single-no-term-commit',
    difficulty: 'very hard',
    explanation:
      'A leader changes the membership before it has committed an entry of its own term. ' +
      'This is the Raft bug that was published in 2015.',
    source: 'dissertation §4.1, erratum of 2015',
    needs: { features: ['membership'], faults: ['crash', 'partition'], sizes: [2, 4, 6] },
    rules: { hasCommittedInTerm: () => true },
  },
  {
    id: 'two-pending',
    difficulty: 'hard',
    explanation:
      'A leader starts a second membership change before the first one is committed. ' +
      'The majorities of the two may not overlap.',
    source: 'dissertation §4.1',
    needs: { features: ['membership'], faults: ['crash', 'partition'] },
    rules: { isChangeInProgress: () => false },
  },
  {
    id: 'direct-switch',
    difficulty: 'medium',
    explanation: 'A leader replaces several voters at once, without a joint configuration in between.',
    source: 'Raft §6; dissertation Fig. 4.2',
    needs: { features: ['membership'], faults: ['crash', 'partition'] },
    rules: { changed: (configuration, change) => ({ ...rules.changed(configuration, change), oldVoters: null }) },
  },
  {
    id: 'joint-union',
    difficulty: 'hard',
    explanation:
      'In a joint configuration, a majority of the old and new voters together is enough, ' +
      'instead of a majority of each group.',
    source: 'Raft §6; dissertation §4.3',
    needs: { features: ['membership'], faults: ['crash', 'partition'] },
    rules: { voterSets: ({ voters, oldVoters }) => [[...new Set([...voters, ...(oldVoters ?? [])])]] },
  },
  {
    id: 'joint-new-only',
    difficulty: 'hard',
    explanation: 'In a joint configuration, only the new voters are counted.',
    source: 'Raft §6; dissertation §4.3',
    needs: { features: ['membership'], faults: ['crash', 'partition'] },
    rules: { voterSets: ({ voters }) => [voters] },
  },
  {
    id: 'config-at-apply',
    difficulty: 'hard',
    explanation:
      'A node uses a new configuration only after it has applied it, ' +
      'while other nodes already use it to elect and commit.',
    source: 'Raft §6, "regardless of whether the entry is committed"',
    needs: { features: ['membership'] },
    rules: {
      inForce: ({ configurations, lastApplied }) => configurations.findLast(({ index }) => index <= lastApplied),
    },
  },
  {
    id: 'learner-in-quorum',
    difficulty: 'medium',
    explanation: 'Learners are counted as voters in elections and for commitment.',
    source: 'dissertation §4.2.1',
    needs: { features: ['learners'] },
    rules: {
      voterSets: (configuration) => rules.voterSets(configuration).map((set) => withLearners(set, configuration)),
    },
  },
  {
    id: 'learner-wont-vote',
    difficulty: 'medium',
    explanation:
      'A promoted learner that has not yet heard of its promotion refuses to vote, although its vote is needed.',
    source: 'dissertation §4.1, §4.2.2',
    needs: { features: ['learners'], faults: ['crash', 'partition', 'pause'] },
    rules: {
      mayGrantVote: (state, request) =>
        rules.mayGrantVote(state, request) && isVoter(state.adopted.configuration, state.id),
    },
  },
]);

function withLearners(voters: readonly number[], { learners }: Configuration): readonly number[] {
  return [...voters, ...learners.filter((learner) => !voters.includes(learner))];
}
