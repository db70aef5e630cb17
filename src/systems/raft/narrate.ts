/**
 * Describes what Raft nodes do, for timelines and explanations: clauses that start with a verb and follow the
 * node's name. What a step has changed in a node is described by `consensus/describe/changes.ts`.
 */
import { unreachable } from '../../base/assert.ts';
import { describeAnswer, describeResult } from '../../consensus/describe/answers.ts';
import { describeCommand, describeEntry } from '../../consensus/describe/commands.ts';
import { describeHardState, describeSnapshot } from '../../consensus/describe/words.ts';
import type { Effect, NodeEvent } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { describeMessage, describeReceived, describeSend } from './narrate-messages.ts';
import { describeState } from './narrate-state.ts';
import type { JournalRecord } from './node/journal.ts';
import type { Raft, Signal } from './node/state.ts';

export const raftNarrator: Omit<Narrator<Raft>, 'changes'> = {
  message: describeMessage,
  event: describeEvent,
  effect: describeEffect,
  command: describeCommand,
  result: describeResult,
  record: describeRecord,
  state: describeState,
};

function describeEvent(event: NodeEvent<Raft>): string {
  switch (event.type) {
    case 'message':
      return describeReceived(event.from, event.message);
    case 'timer':
      return describeTimer(event.timer);
    case 'request':
      return `receives request ${event.request} to ${describeCommand(event.command)}`;
    case 'resumed':
      return describeSignal(event.signal);
    default:
      return unreachable(event);
  }
}

function describeTimer(timer: string): string {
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

function describeSignal(signal: Signal): string {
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
function describeEffect(effect: Effect<Raft>): string | null {
  switch (effect.type) {
    case 'send':
      return describeSend(effect.to, effect.message);
    case 'apply': {
      const took = effect.tookEffect === false ? ' without effect' : '';
      return `applies entry ${effect.index} (${describeCommand(effect.command)})${took}`;
    }
    case 'reply':
      return describeAnswer(effect.request, effect.answer);
    case 'persist':
    case 'resume':
    case 'setTimer':
    case 'cancelTimer':
      return null;
    default:
      return unreachable(effect);
  }
}

function describeRecord(record: JournalRecord): string {
  switch (record.type) {
    case 'hardState':
      return describeHardState(record.term, record.votedFor);
    case 'append':
      return `entry ${record.index}: ${describeEntry(record.entry)}`;
    case 'truncate':
      return `log truncated from index ${record.fromIndex}`;
    case 'snapshot':
      return describeSnapshot(record.snapshot);
    case 'checkpoint': {
      const { term, votedFor, snapshot, entries } = record;
      const log = entries.length === 0 ? 'an empty log' : `a log up to index ${snapshot.index + entries.length}`;
      return `${describeHardState(term, votedFor)}, ${describeSnapshot(snapshot)} and ${log}`;
    }
    default:
      return unreachable(record);
  }
}
