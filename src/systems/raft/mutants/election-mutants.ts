/** Bugs in elections: Raft §5.1, §5.2 and §5.4.1; dissertation §9.6. */
import { rules } from '../node/rules.ts';
import { misread, rewrite, rewriteRecords, sendBeforeSync } from './common-bugs.ts';
import { sharing, type RaftEffect } from './raft-variant.ts';

const writeNoVote = rewriteRecords((record) => [record.type === 'hardState' ? { ...record, votedFor: null } : record]);

export const electionMutants = sharing({ area: 'election' }, [
  {
    id: 'vote-not-persisted',
    difficulty: 'easy',
    explanation: 'A node does not write its vote to disk. After a crash it votes again in the same term.',
    source: 'Raft Fig. 2, persistent state: votedFor; dissertation §3.8',
    profile: 'crashes',
    needs: { faults: ['crash'] },
    around: writeNoVote,
  },
  {
    id: 'vote-reply-before-sync',
    difficulty: 'medium',
    explanation:
      'A node grants its vote before the vote is durable. ' +
      'It then crashes and votes for another candidate in the same term.',
    source: 'Raft Fig. 2, "updated on stable storage before responding to RPCs"',
    profile: 'crashes',
    needs: { faults: ['crash'] },
    around: sendBeforeSync((message) => message.type === 'requestVoteReply' && message.voteGranted),
  },
  {
    id: 'self-vote-unrecorded',
    difficulty: 'easy',
    explanation:
      'A candidate counts its own vote without recording it, ' +
      'so it can also vote for another candidate in the same term.',
    source: 'Raft §5.2, "votes for itself"',
    profile: 'elections',
    around: (state, event, step, tookEffect) => {
      const effects = step(event);
      if (state.votedFor !== state.id) return effects;
      state.votedFor = null;
      return writeNoVote(state, event, () => effects, tookEffect);
    },
  },
  {
    id: 'stale-vote-resp',
    difficulty: 'easy',
    explanation: 'A candidate counts votes that it was granted in an earlier term.',
    source: 'raft.tla DropStaleResponse',
    profile: 'attacks',
    rules: { countsAsVote: (state, reply) => state.role === 'candidate' && reply.voteGranted },
  },
  {
    id: 'dup-vote-count',
    difficulty: 'easy',
    explanation: 'A candidate counts messages instead of voters, so a vote that is delivered twice counts twice.',
    source: 'raft.tla votesGranted is a set',
    needs: { faults: ['duplication'] },
    rules: { isNewVote: () => true },
  },
  {
    id: 'quorum-even-off-by-one',
    difficulty: 'easy',
    explanation:
      'In a cluster with an even number of nodes, half of the nodes count as a majority. ' +
      'Each half can then elect its own leader.',
    source: 'Raft §5.2, "a majority of the servers"',
    rules: { quorum: (voters) => Math.ceil(voters / 2) },
  },
  {
    id: 'no-uptodate',
    difficulty: 'easy',
    explanation: "A voter does not compare the candidate's log with its own, so a leader may lack committed entries.",
    source: 'Raft §5.4.1',
    rules: { isLogUpToDate: () => true },
  },
  {
    id: 'stale-ae-accepted',
    difficulty: 'easy',
    explanation: 'A node accepts entries from a deposed leader, whose term is out of date.',
    source: 'Raft §5.1; Fig. 2, AppendEntries 1',
    rules: { acceptsAppendEntries: () => true },
  },
  {
    id: 'no-stickiness',
    difficulty: 'easy',
    explanation:
      'A node grants votes and pre-votes although it still hears from a leader. ' +
      'A node that cannot reach the leader can then depose it.',
    source: 'dissertation §4.2.3',
    profile: 'partitions',
    needs: { faults: ['partition', 'one-way-cut', 'clog'] },
    // With PreVote, other nodes would refuse such a candidate because its log lacks the leader's newest
    // entries.
    settings: { preVote: false, checkQuorum: true },
    rules: { ignoresVoteRequest: () => false, mayGrantPreVote: ({ currentTerm }, { term }) => term > currentTerm },
  },
  {
    id: 'prevote-as-vote',
    difficulty: 'medium',
    explanation: 'A candidate counts a late pre-vote as a vote, although a pre-vote promises nothing.',
    source: 'dissertation §9.6',
    around: misread((event, { role }) => {
      if (event.type !== 'message' || event.message.type !== 'requestPreVoteReply') return event;
      const { forTerm: term, preVoteGranted } = event.message;
      if (!preVoteGranted || role !== 'candidate') return event;
      return { ...event, message: { type: 'requestVoteReply', term, voteGranted: true } };
    }),
  },
  {
    id: 'term-not-persisted',
    difficulty: 'medium',
    explanation: 'A node does not write its term to disk. After a crash it can vote a second time in the same term.',
    source: 'Raft Fig. 2, persistent state: currentTerm',
    profile: 'crashes',
    needs: { faults: ['crash'] },
    around: rewriteRecords((record) => [
      record.type === 'hardState' || record.type === 'checkpoint' ? { ...record, term: 0 } : record,
    ]),
  },
  {
    id: 'uptodate-length',
    difficulty: 'medium',
    explanation:
      'A voter prefers the longer log to the one with the later last term, ' +
      'so a deposed leader with a long log can win over committed entries.',
    source: 'Raft §5.4.1, "the log with the later term is more up-to-date"',
    profile: 'elections',
    needs: { faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog'] },
    rules: { isLogUpToDate: ({ lastLogIndex }, log) => lastLogIndex >= log.lastIndex },
  },
  {
    id: 'no-stepdown',
    difficulty: 'easy',
    explanation:
      'A leader ignores the terms in replies. It remains leader while nodes with a later term reject all its messages.',
    source: 'Raft §5.1, "If a candidate or leader discovers that its term is out of date"',
    profile: 'elections',
    needs: { faults: ['partition', 'one-way-cut', 'clog'] },
    // Without CheckQuorum, a vote request soon deposes the leader, because it is not a reply.
    settings: { checkQuorum: true },
    rules: {
      observesHigherTerm: (state, message) =>
        rules.observesHigherTerm(state, message) && !(state.role === 'leader' && message.type.endsWith('Reply')),
    },
  },
  {
    id: 'candidate-ignores-ae',
    difficulty: 'easy',
    explanation: 'A node that asks for votes or pre-votes ignores the leader that has been elected in the meantime.',
    source: 'Raft §5.2, "then the candidate recognizes the leader as legitimate and returns to follower state"',
    profile: 'elections',
    // Without PreVote, a candidate soon starts another election, which ends the problem. With PreVote, all
    // other nodes hear from the leader and refuse.
    settings: { preVote: true },
    rules: {
      followsLeader: (state) =>
        rules.followsLeader(state) && state.role !== 'candidate' && state.preVotesGranted === null,
    },
  },
  {
    id: 'timer-any-vote',
    difficulty: 'medium',
    explanation:
      'A node restarts its election timer even when it denies a vote. ' +
      'Candidates that cannot win then keep other nodes from standing for election.',
    source: 'Raft Fig. 2, Rules for Followers: "or granting vote to candidate"',
    profile: 'elections',
    needs: { faults: ['partition', 'one-way-cut', 'clog'] },
    around: rewrite((effect, { electionTimer }) => (deniesVote(effect) ? [effect, electionTimer] : [effect])),
  },
  {
    id: 'fixed-timeout',
    difficulty: 'easy',
    explanation:
      'All nodes have the same election timeout. They become candidates at the same moment and split every vote.',
    source: 'Raft §5.2, "Raft uses randomized election timeouts"; Fig. 16',
    profile: 'elections',
    rules: { electionTimeout: ({ electionTimeoutMaxUs: us }) => ({ minUs: us, maxUs: us }) },
  },
  {
    id: 'prevote-no-checkquorum',
    difficulty: 'medium',
    explanation:
      'A leader that cannot reach a majority does not step down. ' +
      'Nodes that still hear from it refuse to vote for a candidate that could reach one.',
    source: 'dissertation §6.2; Howard & Abraham 2020',
    profile: 'partitions',
    needs: { faults: ['partition', 'one-way-cut', 'clog'] },
    settings: { preVote: true, checkQuorum: true },
    rules: { isInContact: () => true },
  },
  {
    id: 'prevote-term-silent',
    difficulty: 'hard',
    explanation:
      'A node that is refused a pre-vote does not learn of the later term. ' +
      'It keeps asking for pre-votes for a term that is already over.',
    source: 'dissertation §9.6; Raft §5.1',
    profile: 'attacks',
    needs: { faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog'] },
    settings: { preVote: true },
    rules: {
      observesHigherTerm: (state, message) =>
        message.type !== 'requestPreVoteReply' && rules.observesHigherTerm(state, message),
    },
  },
]);

function deniesVote(effect: RaftEffect): boolean {
  return (
    effect.type === 'persist' &&
    effect.then.some(
      (attached) =>
        attached.type === 'send' && attached.message.type === 'requestVoteReply' && !attached.message.voteGranted,
    )
  );
}
