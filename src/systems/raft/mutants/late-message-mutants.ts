/**
 * Bugs that need messages or requests which arrive late, twice or after their sender has crashed: Raft §5.1, §5.3;
 * dissertation §3.10, §6.4.
 */
import type { AppendEntries } from '../node/messages.ts';
import { rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { type RaftEffect, sharing } from './raft-variant.ts';

/** Only clients that stay with one node ask it more often than this for the same read. */
const MOST_WAITING_ATTEMPTS = 5;

export const lateMessageMutants = sharing({ area: 'reads-clients-transfer' }, [
  {
    id: 'stale-ack',
    area: 'replication',
    difficulty: 'medium',
    explanation:
      'A leader counts acknowledgements that belong to an earlier term. ' +
      'The follower may have overwritten these entries since.',
    source: 'Raft §5.3; raft.tla DropStaleResponse',
    profile: 'elections',
    needs: { faults: ['clog', 'heavy-tail', 'pause'] },
    rules: { answersThisLeader: ({ role }) => role === 'leader' },
  },
  {
    id: 'heartbeat-commits',
    area: 'replication',
    difficulty: 'medium',
    explanation:
      'A follower commits its entries up to the commit index in a heartbeat, ' +
      'although its log does not match that of the leader.',
    source: 'Raft Fig. 2, AppendEntries 2 and 5',
    needs: { faults: ['crash', 'partition', 'one-way-cut', 'clog', 'loss'] },
    around: (state, event, step, tookEffect) => {
      if (event.type !== 'message' || event.message.type !== 'appendEntries') return step(event);
      const { message } = event;
      const isMistaken =
        message.entries.length === 0 && message.term >= state.currentTerm && !rules.hasMatchingPrev(state.log, message);
      if (!isMistaken) return step(event);
      tookEffect();
      const { lastIndex: prevLogIndex, lastTerm: prevLogTerm } = state.log;
      return step({ ...event, message: { ...message, prevLogIndex, prevLogTerm } }).map((effect) =>
        rejecting(effect, message, state),
      );
    },
  },
  {
    id: 'takes-over-in-old-term',
    difficulty: 'medium',
    explanation:
      'A node that is asked to take over the leadership starts an election in the term after that of the request. ' +
      'If the request is late, it may have voted in this term before.',
    source: 'dissertation §3.10; Raft §5.2',
    profile: 'transfers',
    needs: { features: ['transfer'], faults: ['clog', 'heavy-tail', 'pause'] },
    around: (state, event, step, tookEffect) => {
      const isLate =
        event.type === 'message' && event.message.type === 'timeoutNow' && event.message.term < state.currentTerm;
      if (isLate && state.role !== 'leader') {
        state.currentTerm = event.message.term;
        state.votedFor = null;
        tookEffect();
      }
      return step(event);
    },
  },
  {
    id: 'lease-after-handover',
    difficulty: 'medium',
    explanation:
      'A leader relies on its lease although it has asked another node to take over. ' +
      'Voters do not wait for the end of the lease in this case.',
    source: 'dissertation §6.4.1, §3.10',
    profile: 'reads',
    needs: { features: ['leases', 'transfer'] },
    rules: { holdsLease: (state, leaseUs) => rules.holdsLease({ ...state, leaseForfeited: false }, leaseUs) },
  },
  {
    id: 'read-asked-again',
    difficulty: 'hard',
    explanation:
      'A leader recognises a repeated read by its identity, and takes late replies to the first attempt ' +
      'for replies to the second one. They also seem to confirm the reads in between.',
    source: 'dissertation §6.4, step 3',
    profile: 'reads',
    needs: { features: ['reads'], faults: ['clog', 'partition', 'pause', 'heavy-tail'] },
    around: (state, event, step, tookEffect) => {
      const first =
        event.type === 'request'
          ? state.pendingReads.find(({ asker }) => asker.type === 'client' && asker.read === event.command)
          : undefined;
      const effects = step(event);
      if (first === undefined) return effects;
      for (const read of state.pendingReads) {
        if (read.round <= first.round) continue;
        read.round = first.round;
        tookEffect();
      }
      return effects;
    },
  },
  {
    id: 'gives-in-to-retries',
    difficulty: 'medium',
    explanation:
      'A leader that gets no confirmation for a read answers it from its own state ' +
      'after the client has repeated it several times.',
    source: 'dissertation §6.4, step 3; §6.2',
    profile: 'reads',
    needs: { features: ['reads'], faults: ['clog', 'partition'] },
    around: (state, event, step, tookEffect) => {
      if (event.type !== 'request' || event.command?.type !== 'read' || event.command.way === 'follower') {
        return step(event);
      }
      const attempts = state.pendingReads.filter(
        ({ asker }) => asker.type === 'client' && asker.read === event.command,
      );
      if (attempts.length < MOST_WAITING_ATTEMPTS) return step(event);
      tookEffect();
      return step({ ...event, command: { ...event.command, way: 'stale' } });
    },
  },
  {
    id: 'late-copy-executed',
    difficulty: 'medium',
    explanation:
      'A session forgets an operation when the client has its answer. ' +
      'A copy of the request that arrives after that is executed again.',
    source: 'dissertation §6.3',
    profile: 'sessions',
    needs: { features: ['sessions'], faults: ['client-duplication'] },
    rules: {
      standingInSession: (session, { sequence }) => {
        if (session === undefined) return 'expired';
        return session.replies.has(sequence) ? 'repeated' : 'new';
      },
    },
  },
  {
    id: 'repeat-answered-early',
    difficulty: 'medium',
    explanation:
      'A leader answers a repeated operation as soon as the first attempt is in its log, ' +
      'although that entry may never be committed.',
    source: 'dissertation §6.3; Raft §8',
    profile: 'sessions',
    needs: { features: ['sessions'] },
    rules: {
      knownReply: (state, command) => {
        const known = rules.knownReply(state, command);
        if (known !== undefined) return known;
        const uncommitted = state.log.slice(state.lastApplied + 1, Infinity);
        const place = uncommitted.findIndex(
          ({ command: held }) =>
            held?.type === 'inSession' && held.session === command.session && held.sequence === command.sequence,
        );
        return place < 0 ? undefined : { index: state.lastApplied + 1 + place, value: null };
      },
    },
  },
  {
    id: 'cas-if-absent',
    difficulty: 'easy',
    explanation: 'A compare-and-set succeeds only if the key does not exist, whatever value the client expects.',
    source: 'Herlihy 1991, compare-and-swap',
    rules: { isExpected: (current) => current === null },
  },
]);

/** The reply that the node gives to a heartbeat which does not match its log. */
function rejecting(effect: RaftEffect, { prevLogIndex }: AppendEntries, { log }: RaftState): RaftEffect {
  if (effect.type !== 'persist') return effect;
  const then = effect.then.map((attached): RaftEffect => {
    if (attached.type !== 'send' || attached.message.type !== 'appendEntriesReply') return attached;
    const hint = rules.conflictHint(log, prevLogIndex);
    return { ...attached, message: { ...attached.message, success: false, matchIndex: 0, prevLogIndex, ...hint } };
  });
  return { ...effect, then };
}
