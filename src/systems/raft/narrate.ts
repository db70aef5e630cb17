/**
 * Describes what Raft nodes do, for timelines and explanations: clauses that start with a verb and follow the
 * node's name. What a step has changed in a node is described by `consensus/changes.ts`.
 */
import { unreachable } from '../../base/assert.ts';
import type { Answer, Effect, NodeEvent, NodeId } from '../../protocol.ts';
import { tellSnapshot } from '../../consensus/describe/words.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { tellMessage, tellReceived, tellSend } from './narrate-messages.ts';
import { tellState } from './narrate-state.ts';
import { inWords, tellCommand, tellEntry } from '../../consensus/describe/narrate-words.ts';
import type { Outcome, Result } from '../../consensus/log/command.ts';
import type { JournalRecord } from './node/journal.ts';
import type { Raft, Signal, Term } from './node/state.ts';

export const raftNarrator: Omit<Narrator<Raft>, 'changes'> = {
  message: tellMessage,
  event: tellEvent,
  effect: tellEffect,
  command: tellCommand,
  result: tellResult,
  record: tellRecord,
  state: tellState,
};

function tellEvent(event: NodeEvent<Raft>): string {
  switch (event.type) {
    case 'message':
      return tellReceived(event.from, event.message);
    case 'timer':
      return tellTimer(event.timer);
    case 'request':
      return `receives request ${event.request} to ${tellCommand(event.command)}`;
    case 'resumed':
      return tellSignal(event.signal);
    default:
      return unreachable(event);
  }
}

function tellTimer(timer: string): string {
  switch (timer) {
    case 'transfer':
      return 'has a leadership transfer timeout';
    case 'read':
      return 'checks which reads have waited too long for a read index';
    case 'election':
      return 'has an election timeout';
    default:
      return `has a ${timer} timeout`;
  }
}

function tellSignal(signal: Signal): string {
  switch (signal.type) {
    case 'voted':
      return `has its own vote on disk (term ${signal.term})`;
    case 'durable':
      return `has its log on disk up to index ${signal.index}`;
    case 'snapshotSaved':
      return `has its snapshot up to index ${signal.index} on disk`;
    default:
      return unreachable(signal);
  }
}

/** Null for heartbeats and the replies to them, for timers, and for writes that are not durable yet. */
function tellEffect(effect: Effect<Raft>): string | null {
  switch (effect.type) {
    case 'send':
      return tellSend(effect.to, effect.message);
    case 'apply': {
      const took = effect.tookEffect === false ? ' without effect' : '';
      return `applies entry ${effect.index} (${tellCommand(effect.command)})${took}`;
    }
    case 'reply':
      return tellAnswer(effect.request, effect.answer);
    case 'persist':
    case 'resume':
    case 'setTimer':
    case 'cancelTimer':
      return null;
    default:
      return unreachable(effect);
  }
}

function tellAnswer(request: number, answer: Answer<Result>): string {
  switch (answer.type) {
    case 'ok':
      return `answers request ${request} (${tellResult(answer.result)})`;
    case 'redirect':
      return answer.to === undefined
        ? `rejects request ${request} because it knows no leader`
        : `redirects request ${request} to node ${answer.to}`;
    case 'fail':
      return `rejects request ${request} (${answer.reason.replaceAll('-', ' ')})`;
    case 'unknown':
      return `answers request ${request} (outcome unknown)`;
    default:
      return unreachable(answer);
  }
}

function tellResult({ index, value }: Result): string {
  return value === null ? `done at index ${index}` : `${tellOutcome(value)} at index ${index}`;
}

function tellOutcome(value: Exclude<Outcome, null>): string {
  return typeof value === 'boolean' ? (value ? 'set' : 'not set') : inWords(value);
}

function tellRecord(record: JournalRecord): string {
  switch (record.type) {
    case 'hardState':
      return tellHardState(record.term, record.votedFor);
    case 'append':
      return `entry ${record.index}: ${tellEntry(record.entry)}`;
    case 'truncate':
      return `log truncated from index ${record.fromIndex}`;
    case 'snapshot':
      return tellSnapshot(record.snapshot);
    case 'checkpoint': {
      const { term, votedFor, snapshot, entries } = record;
      const log = entries.length === 0 ? 'an empty log' : `a log up to index ${snapshot.index + entries.length}`;
      return `${tellHardState(term, votedFor)}, ${tellSnapshot(snapshot)} and ${log}`;
    }
    default:
      return unreachable(record);
  }
}

function tellHardState(term: Term, votedFor: NodeId | null): string {
  return `term ${term}, ${votedFor === null ? 'no vote' : `a vote for node ${votedFor}`}`;
}
