/** Bugs in client interaction: Raft §8; dissertation §3.10 (leadership transfer) and ch. 6. */
import { isVoter } from '../../../consensus/log/configuration.ts';
import { LONGEST_US } from '../../../consensus/log/settings.ts';
import type { Micros } from '../../../protocol.ts';
import { rules, type Rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { misread, rewrite } from './common-bugs.ts';
import { type Around, sharing } from './raft-variant.ts';

const knowsNoReply: Rules['standingInSession'] = (session) => (session === undefined ? 'expired' : 'new');

export const clientMutants = sharing({ area: 'reads-clients-transfer' }, [
  {
    id: 'read-no-quorum',
    difficulty: 'easy',
    explanation: 'A leader answers reads without checking that it is still the leader.',
    source: 'dissertation §6.4, step 3',
    profile: 'reads',
    needs: { features: ['reads'], faults: ['crash', 'pause', 'partition'] },
    rules: { hasConfirmedLeadership: () => true },
  },
  {
    id: 'read-before-noop',
    difficulty: 'medium',
    explanation: 'A new leader answers reads before it knows which entries earlier leaders have committed.',
    source: 'dissertation §6.4, step 1',
    profile: 'reads',
    needs: { features: ['reads'] },
    rules: { knowsCommitIndex: () => true },
  },
  {
    id: 'read-no-apply-wait',
    difficulty: 'easy',
    explanation: 'A node answers a read before it has applied all entries up to the read index.',
    source: 'dissertation §6.4, step 4',
    profile: 'reads',
    needs: { features: ['reads'] },
    rules: { hasApplied: () => true },
  },
  {
    id: 'read-claims-its-index',
    difficulty: 'medium',
    explanation:
      'A node answers a read before it has applied all entries up to the read index, but claims that it has.',
    source: 'dissertation §6.4, step 4',
    profile: 'reads',
    needs: { features: ['reads'] },
    rules: {
      hasApplied: () => true,
      positionOfRead: ({ lastApplied, log }, readIndex) => Math.max(lastApplied, Math.min(readIndex, log.lastIndex)),
    },
  },
  {
    id: 'follower-read-local',
    difficulty: 'easy',
    explanation: 'A follower answers a read from its own state, without asking the leader for a read index.',
    source: 'dissertation §6.4, at the end',
    profile: 'reads',
    needs: { features: ['reads'] },
    around: misread((event) => {
      if (event.type !== 'request' || event.command?.type !== 'read' || event.command.way !== 'follower') return event;
      return { ...event, command: { ...event.command, way: 'stale' } };
    }),
  },
  {
    id: 'lease-drift',
    difficulty: 'medium',
    explanation:
      'A leader starts its lease when replies arrive instead of when it sent the requests, ' +
      'and makes no allowance for clock drift.',
    source: 'dissertation §6.4.1',
    profile: 'reads',
    needs: { features: ['leases'], faults: ['drift'] },
    rules: { leaseUs: ({ electionTimeoutMinUs }) => electionTimeoutMinUs },
    around: (state, event, step, tookEffect) => {
      const { answeredRound } = state;
      const effects = step(event);
      if (state.answeredRound > answeredRound && state.quorumAnsweredUs !== null) {
        state.quorumAnsweredUs = state.nowUs;
        tookEffect();
      }
      return effects;
    },
  },
  {
    id: 'lease-stops-for-disk',
    difficulty: 'hard',
    explanation:
      'A leader measures its lease in ticks, and misses the ticks during which a write blocks it. ' +
      'It notices one long pause, but not several short ones.',
    source: 'dissertation §6.4.1',
    profile: 'blocking-disks',
    needs: { features: ['leases'], faults: ['blocking-disk'] },
    around: missTicksDuringWrites(),
  },
  {
    id: 'lease-no-stickiness',
    difficulty: 'medium',
    explanation:
      'Leaders rely on leases, but voters elect another leader although they still hear from the current one.',
    source: 'dissertation §4.2.3, §6.4.1',
    profile: 'reads',
    needs: { features: ['leases'] },
    rules: {
      ignoresVoteRequest: () => false,
      mayGrantPreVote: ({ currentTerm }, { term }) => term > currentTerm,
      mayStand: ({ adopted, id }) => isVoter(adopted.configuration, id),
    },
  },
  {
    id: 'retry-no-dedupe',
    difficulty: 'easy',
    explanation: 'The state machine executes a repeated operation a second time.',
    source: 'dissertation §6.3',
    profile: 'sessions',
    needs: { features: ['sessions'] },
    rules: { standingInSession: knowsNoReply, knownReply: () => undefined },
  },
  {
    id: 'dedupe-at-proposal',
    difficulty: 'medium',
    explanation:
      'A leader looks for repeated operations only before it appends them. ' +
      'The first attempt may still be in the log unapplied, so both take effect.',
    source: 'dissertation §6.3',
    profile: 'sessions',
    needs: { features: ['sessions'] },
    rules: { standingInSession: knowsNoReply },
  },
  {
    id: 'session-autocreate',
    difficulty: 'medium',
    explanation: 'An expired session is treated as a new one, so a late retry takes effect again.',
    source: 'dissertation §6.3',
    profile: 'sessions',
    needs: { features: ['sessions'] },
    rules: {
      standingInSession: (session, command) =>
        session === undefined ? 'new' : rules.standingInSession(session, command),
    },
  },
  {
    id: 'session-local-expiry',
    difficulty: 'medium',
    explanation: 'Each node expires sessions by its own clock, so the states of the nodes diverge.',
    source: 'dissertation §6.3',
    profile: 'sessions',
    needs: { features: ['sessions'] },
    rules: { sessionClock: ({ nowUs }) => nowUs },
  },
  {
    id: 'transfer-no-catchup',
    difficulty: 'medium',
    explanation:
      'A leader transfers its leadership immediately to a node that lacks committed entries ' +
      'and cannot win the election. It also keeps accepting writes.',
    source: 'dissertation §3.10, steps 1 and 2',
    profile: 'transfers',
    needs: { features: ['transfer'] },
    rules: { isReadyToLead: () => true, pausesWrites: () => false },
  },
  {
    id: 'fail-for-unknown',
    difficulty: 'medium',
    explanation:
      'A deposed leader reports that waiting requests have failed, although the next leader may still commit them.',
    source: 'dissertation §6.2; Jepsen: fail is certain, info is not',
    around: rewrite((effect) =>
      effect.type === 'reply' && effect.answer.type === 'unknown'
        ? [{ ...effect, answer: { type: 'fail', reason: 'no-longer-leader' } }]
        : [effect],
    ),
  },
  {
    id: 'transfer-no-abort',
    difficulty: 'easy',
    explanation:
      'If the target of a leadership transfer does not take over, the leader waits forever and accepts no writes.',
    source: 'dissertation §3.10',
    profile: 'transfers',
    needs: { features: ['transfer'] },
    around: rewrite((effect) => [
      effect.type === 'setTimer' && effect.timer === 'transfer'
        ? { ...effect, minUs: LONGEST_US, maxUs: LONGEST_US }
        : effect,
    ]),
  },
]);

/**
 * After a write, the clock of a leader advances by at most one heartbeat interval, unless a whole election timeout has
 * passed.
 */
function missTicksDuringWrites(): Around {
  const clocks = new WeakMap<RaftState, { missedUs: Micros; isWriting: boolean }>();
  return (state, event, step, tookEffect) => {
    const clock = clocks.get(state) ?? { missedUs: 0, isWriting: false };
    clocks.set(state, clock);
    const { heartbeatUs, electionTimeoutMinUs } = state.settings;
    const passedUs = event.nowUs - clock.missedUs - state.nowUs;
    if (clock.isWriting && passedUs > heartbeatUs && passedUs < electionTimeoutMinUs) {
      clock.missedUs += passedUs - heartbeatUs;
      tookEffect();
    }
    const effects = step({ ...event, nowUs: event.nowUs - clock.missedUs });
    clock.isWriting =
      state.role === 'leader' && effects.some((effect) => effect.type === 'persist' && effect.delta.length > 0);
    return effects;
  };
}
