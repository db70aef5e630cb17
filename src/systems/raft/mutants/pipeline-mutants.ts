/**
 * Bugs with messages and writes that are still in progress, with late replies, and with the first entry of a
 * term. Raft §5.3, §8; dissertation §10.2.
 */
import type { Message } from '../node/messages.ts';
import { rules } from '../node/rules.ts';
import type { RaftState } from '../node/state.ts';
import { misread } from './common-bugs.ts';
import { sharing, type RaftEffect, type RaftEvent } from './raft-variant.ts';

export const pipelineMutants = sharing({ area: 'replication' }, [
  {
    id: 'stale-nack',
    difficulty: 'medium',
    explanation:
      'A leader acts on a late rejection and moves nextIndex back to entries ' +
      'that the follower has already acknowledged, or even before the first entry.',
    source: 'Raft §5.3; raft.tla HandleAppendEntriesResponse',
    profile: 'elections',
    rules: {
      isStaleRejection: ({ mode }) => mode === 'snapshot',
      // Without this, the correct rule would never go back behind a matching entry.
      nextIndexOnRejection: (progress, log, reply) =>
        rules.nextIndexOnRejection({ ...progress, matchIndex: -1 }, log, reply),
    },
  },
  {
    id: 'inflight-stall',
    difficulty: 'medium',
    explanation:
      'A leader that has reached its limit of unanswered messages never retries them, so lost messages stay lost.',
    source: 'Raft §5.3, "retries AppendEntries RPCs indefinitely"; dissertation §10.2.1',
    needs: { faults: ['loss', 'partition', 'one-way-cut', 'crash'] },
    rules: {
      prevLogIndexFor: (state, follower, getsSnapshot) => {
        const isFull = follower.mode === 'replicate' && !rules.maySendEntries(follower, state.settings);
        if (isFull) return Math.max(follower.matchIndex, state.log.baseIndex);
        return rules.prevLogIndexFor(state, follower, getsSnapshot);
      },
    },
  },
  {
    id: 'no-noop',
    difficulty: 'medium',
    explanation:
      'A new leader appends no entry of its own. ' +
      'It cannot commit the entries of earlier terms until a client writes, so clients that only read wait forever.',
    source: 'Raft §8; dissertation §6.4',
    profile: 'elections',
    rules: { appendsNoOp: () => false },
  },
  {
    id: 'async-append-aba',
    difficulty: 'very hard',
    explanation:
      'A follower confuses the completed write of an overwritten entry with that ' +
      'of the entry now at the same index. It then acknowledges an entry that is not on its disk.',
    source: 'Raft Fig. 2, "updated on stable storage before responding to RPCs"; dissertation §10.2.1',
    needs: { faults: ['crash'] },
    around: (state, event, step, tookEffect) =>
      mistakesWrite(state, event, step, tookEffect).flatMap((effect) =>
        isLateAcknowledgement(effect) ? effect.then : [noteWritten(effect)],
      ),
  },
]);

/** The round of a message that no leader has sent. Real rounds are never negative. */
const NOT_ASKED = -1;

/** Makes each write of entries report its last entry to the node when it is durable. */
function noteWritten(effect: RaftEffect): RaftEffect {
  if (effect.type !== 'persist') return effect;
  const last = effect.delta.at(-1);
  if (last?.type !== 'append' || !effect.then.some(({ type }) => type === 'send')) return effect;
  const signal = { type: 'durable', term: last.entry.term, index: last.index } as const;
  return { ...effect, then: [...effect.then, { type: 'resume', signal }] };
}

/** A node that takes the end of an old write for that of the entry now at the same index. */
const mistakesWrite = misread((event, state) => {
  if (event.type !== 'resumed' || event.signal.type !== 'durable') return event;
  const { index, term } = event.signal;
  return isOverwritten(state, index, term) ? asIfAsked(state, event, index) : event;
});

/** Whether the log now has another entry at the index of the completed write. */
function isOverwritten({ role, leader, log }: Readonly<RaftState>, index: number, term: number): boolean {
  if (role !== 'follower' || leader === null) return false;
  return index >= log.firstIndex && index <= log.lastIndex && log.termAt(index) !== term;
}

/** A message to which the node replies that it has everything up to `index`. */
function asIfAsked(
  { currentTerm: term, leader, log }: Readonly<RaftState>,
  event: RaftEvent,
  index: number,
): RaftEvent {
  if (leader === null) return event;
  const { nowUs, wallUs } = event;
  const message: Message = {
    type: 'appendEntries',
    term,
    leader,
    prevLogIndex: index,
    prevLogTerm: log.termAt(index),
    entries: [],
    leaderCommit: 0,
    round: NOT_ASKED,
  };
  return { type: 'message', nowUs, wallUs, from: leader, message };
}

/**
 * Whether this is the reply to `asIfAsked`. It need not wait for the disk, because the node believes that the
 * write is complete.
 */
function isLateAcknowledgement(effect: RaftEffect): effect is RaftEffect & { readonly type: 'persist' } {
  return (
    effect.type === 'persist' &&
    effect.then.some(
      (hanging) =>
        hanging.type === 'send' && hanging.message.type === 'appendEntriesReply' && hanging.message.round === NOT_ASKED,
    )
  );
}
