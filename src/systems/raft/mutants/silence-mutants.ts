/** Bugs that damage nothing: something that should happen never does, or much too late. */
import type { Request, Result } from '../../../consensus/log/command.ts';
import type { Answer } from '../../../protocol.ts';
import { reply } from '../node/effects.ts';
import { rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { rewrite } from './common-bugs.ts';
import { type Around, type RaftEffect, sharing } from './raft-variant.ts';

export const silenceMutants = sharing({ area: 'election' }, [
  {
    id: 'slow-timeouts',
    difficulty: 'easy',
    explanation: 'Nodes wait ten times as long for a leader as their settings say.',
    source: 'Raft §5.2, §5.6',
    rules: {
      electionTimeout: ({ electionTimeoutMinUs, electionTimeoutMaxUs }) => ({
        minUs: 10 * electionTimeoutMinUs,
        maxUs: 10 * electionTimeoutMaxUs,
      }),
    },
  },
  {
    id: 'old-leader-resets-timer',
    difficulty: 'medium',
    explanation:
      'A node restarts its election timer when it hears from a deposed leader. ' +
      'If that leader never learns of the new term, nobody starts another election.',
    source: 'Raft Fig. 2, Rules for Followers: "AppendEntries RPC from current leader"',
    profile: 'elections',
    needs: { faults: ['one-way-cut', 'clog'] },
    around: (state, event, step, tookEffect) => {
      const isOld =
        event.type === 'message' && event.message.type === 'appendEntries' && event.message.term < state.currentTerm;
      const effects = step(event);
      if (!isOld || state.role === 'leader') return effects;
      tookEffect();
      return [...effects, state.electionTimer];
    },
  },
  {
    id: 'needs-everybody',
    difficulty: 'easy',
    explanation:
      'Candidates and leaders wait for all voters instead of a majority, so a single failed node stops the cluster.',
    source: 'Raft §5.2, §5.3: "a majority of the servers"',
    needs: { faults: ['crash', 'partition', 'pause'] },
    rules: { quorum: (voters) => voters },
  },
  {
    id: 'lone-voter-waits',
    area: 'replication',
    difficulty: 'medium',
    explanation:
      'A leader looks for new commits only when a follower replies. ' +
      'A leader without followers therefore never commits anything.',
    source: 'Raft Fig. 2, Rules for Leaders: "If there exists an N such that N > commitIndex"',
    profile: 'membership',
    needs: { sizes: [1] },
    around: (state, event, step, tookEffect) => {
      if (event.type !== 'resumed' || event.signal.type !== 'durable' || !rules.isOwnWrite(state, event.signal)) {
        return step(event);
      }
      state.durableIndex = Math.max(state.durableIndex, event.signal.index);
      tookEffect();
      return [];
    },
  },
  {
    id: 'write-unanswered',
    area: 'reads-clients-transfer',
    difficulty: 'easy',
    explanation: 'If a leader commits several entries at once, it answers only the last of the clients.',
    source: 'Raft §5.3, "returns the result of that execution to the client"',
    around: (_state, event, step, tookEffect) => {
      const effects = step(event);
      const last = effects.findLast(isResult);
      const answered = effects.filter((effect) => effect === last || !isResult(effect));
      if (answered.length < effects.length) tookEffect();
      return answered;
    },
  },
  {
    id: 'transfer-ignored',
    area: 'reads-clients-transfer',
    difficulty: 'easy',
    explanation: 'A node ignores the request to take over the leadership, so no transfer ever succeeds.',
    source: 'dissertation §3.10, step 3',
    profile: 'transfers',
    needs: { features: ['transfer'] },
    rules: { mayTakeOver: () => false },
  },
  {
    id: 'transfer-refused',
    area: 'reads-clients-transfer',
    difficulty: 'easy',
    explanation: 'A leader does not recognise the target as a voter, so it refuses every transfer.',
    source: 'dissertation §3.10',
    profile: 'transfers',
    needs: { features: ['transfer'] },
    around: answerAtOnce('transferLeadership', () => ({ type: 'fail', reason: 'target-is-not-a-voter' })),
  },
  {
    id: 'transfer-unmarked',
    area: 'reads-clients-transfer',
    difficulty: 'medium',
    explanation:
      'The vote requests after a transfer do not say that the leader has asked for them. ' +
      'Voters that hear from the leader ignore them, so the target loses.',
    source: 'dissertation §4.2.3',
    profile: 'transfers',
    needs: { features: ['transfer', 'checkQuorum'] },
    around: rewrite((effect) => [withoutTransferMark(effect)]),
  },
  {
    id: 'change-not-made',
    area: 'membership',
    difficulty: 'easy',
    explanation: 'A leader acknowledges the removal of a node, but never appends the new configuration.',
    source: 'dissertation §4.1',
    profile: 'membership',
    needs: { features: ['membership'] },
    around: answerAtOnce('removeNode', ({ commitIndex }) => ({
      type: 'ok',
      result: { index: commitIndex, value: null },
    })),
  },
]);

/** A leader answers requests of this type without handling them. */
function answerAtOnce(type: Request['type'], answer: (state: RaftState) => Answer<Result>): Around {
  return (state, event, step, tookEffect) => {
    if (event.type !== 'request' || event.command?.type !== type || state.role !== 'leader') return step(event);
    tookEffect();
    return [reply(event.request, answer(state))];
  };
}

function withoutTransferMark(effect: RaftEffect): RaftEffect {
  if (effect.type === 'persist') return { ...effect, then: effect.then.map(withoutTransferMark) };
  if (effect.type !== 'send' || effect.message.type !== 'requestVote') return effect;
  return { ...effect, message: { ...effect.message, transfer: false } };
}

function isResult(
  effect: RaftEffect,
): effect is RaftEffect & { readonly type: 'reply'; readonly answer: Answer & { readonly type: 'ok' } } {
  return effect.type === 'reply' && effect.answer.type === 'ok';
}
