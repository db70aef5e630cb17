/** Describes what the nodes of a library do, in the words of Raft where they are the same. */
import { describeAnswer, describeResult } from '../../consensus/describe/answers.ts';
import { describeCommand } from '../../consensus/describe/commands.ts';
import { describeHardState, describeSnapshot } from '../../consensus/describe/words.ts';
import type { Effect, NodeEvent } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import type { LibraryMessageType } from './library.ts';
import type { Hosted, HostedChange, HostedMessage, HostedRecord, HostedState } from './vocabulary.ts';

export const libraryNarrator: Omit<Narrator<Hosted>, 'changes'> = {
  message: (message) => joined(describe(message)),
  event: describeEvent,
  effect: describeEffect,
  command: describeCommand,
  result: describeResult,
  record: describeRecord,
  state: describeState,
};

type Text = readonly [name: string, ...details: readonly string[]];

function joined([name, ...details]: Text): string {
  return `${name}${inParentheses(details)}`;
}

function describeEvent(event: NodeEvent<Hosted>): string {
  switch (event.type) {
    case 'message':
      return addressed('receives', describe(event.message), `from node ${event.from}`);
    case 'timer':
      return TIMERS[event.timer] ?? `has a ${event.timer} timeout`;
    case 'request':
      return `receives request ${event.request} to ${describeCommand(event.command)}`;
    case 'resumed':
      return event.signal.type === 'deferred' ? describeEvent(event.signal.event) : 'has a write on disk';
  }
}

const TIMERS: { readonly [timer: string]: string } = {
  tick: 'has a tick',
  wake: 'wakes up',
  election: 'is told to start an election',
  read: 'asks again about reads that are not confirmed',
  transfer: 'has a leadership transfer timeout',
  change: 'gives up a change of the members',
};

/** "receives a vote from node 2 (term 3)" */
function addressed(verb: string, [name, ...details]: Text, to: string): string {
  return `${verb} ${name} ${to}${inParentheses(details)}`;
}

function inParentheses(details: readonly string[]): string {
  return details.length === 0 ? '' : ` (${details.join(', ')})`;
}

function describeEffect(effect: Effect<Hosted>): string | null {
  switch (effect.type) {
    case 'send':
      return isHeartbeat(effect.message) ? null : addressed('sends', describe(effect.message), `to node ${effect.to}`);
    case 'apply':
      return `applies entry ${effect.index} (${describeCommand(effect.command)})`;
    case 'reply':
      return describeAnswer(effect.request, effect.answer);
    case 'persist':
    case 'resume':
    case 'setTimer':
    case 'cancelTimer':
      return null;
  }
}

function isHeartbeat({ type, entryCount }: HostedMessage): boolean {
  return type === 'heartbeat' || type === 'heartbeatReply' || (type === 'appendEntries' && entryCount === 0);
}

const NAMES: { readonly [type in LibraryMessageType]: string } = {
  appendEntries: 'an empty append',
  appendEntriesReply: 'a rejection',
  heartbeat: 'a heartbeat',
  heartbeatReply: 'a heartbeat reply',
  requestVote: 'a vote request',
  requestVoteReply: 'a vote rejection',
  requestPreVote: 'a pre-vote request',
  requestPreVoteReply: 'a pre-vote rejection',
  installSnapshot: 'a snapshot',
  installSnapshotReply: 'an answer about a snapshot',
  timeoutNow: 'a request for an immediate election',
  readIndex: 'a request for a read index',
  readIndexReply: 'a read index',
  other: 'a message',
};

function describe({ type, term, entryCount, granted, matchIndex, snapshot }: HostedMessage): Text {
  // Some messages have no term, such as requests for a read index.
  const inTerm = term === 0 ? [] : [`term ${term}`];
  if (granted) return [type === 'requestVoteReply' ? 'a vote' : 'a pre-vote', ...inTerm];
  if (entryCount > 0) return [entryCount === 1 ? 'an entry' : `${entryCount} entries`, ...inTerm];
  if (matchIndex >= 0) return ['an acknowledgement', ...inTerm, `up to index ${matchIndex}`];
  if (snapshot !== null) return [NAMES[type], ...inTerm, `up to index ${snapshot.index} of term ${snapshot.term}`];
  return [NAMES[type], ...inTerm];
}

function describeRecord({ records }: HostedRecord): string {
  return records.map(describeChange).join('; ');
}

function describeChange(change: HostedChange): string {
  switch (change.type) {
    case 'hardState':
      return `${describeHardState(change.term, change.votedFor)}, committed up to index ${change.commit}`;
    case 'append':
      return `entry ${change.index}: term ${change.entry.term}, ${describeCommand(change.entry.command)}`;
    case 'truncate':
      return `log truncated from index ${change.fromIndex}`;
    case 'snapshot':
      return describeSnapshot(change.snapshot);
    case 'value':
      return `${change.key} = ${change.value}`;
  }
}

function describeState({
  role,
  currentTerm,
  votedFor,
  leader,
  log,
  commitIndex,
  lastApplied,
  lines,
}: HostedState): readonly string[] {
  const knownLeader = leader === null ? 'knows no leader' : `leader: node ${leader}`;
  return [
    `${role} of ${describeHardState(currentTerm, votedFor)}, ${knownLeader}`,
    `log: ${log.lastIndex < log.firstIndex ? 'empty' : `entries ${log.firstIndex} to ${log.lastIndex}`}`,
    `committed up to index ${commitIndex}, applied up to index ${lastApplied}`,
    ...lines,
  ];
}
