// Raft in words: what is said of commands, records, events, messages and effects.

import { describe, expect, test } from 'vitest';
import { createEntry } from '../../../src/consensus/log/entry.ts';
import {
  addLearner,
  addVoter,
  changeVoters,
  inSession,
  openSession,
  promoteLearner,
  put,
  read,
  removeNode,
  takeSnapshot,
  transferLeadership,
} from '../../../src/debug/scenario/commands.ts';
import { raftNarrator } from '../../../src/systems/raft/narrate.ts';
import type { AppendEntries, AppendEntriesReply } from '../../../src/systems/raft/node/messages.ts';
import { chunk, received, slot, snapshotOf } from '../../support/raft-cluster.ts';

const append: AppendEntries = {
  type: 'appendEntries',
  term: 3,
  leader: 1,
  prevLogIndex: 4,
  prevLogTerm: 2,
  entries: [],
  leaderCommit: 0,
  round: 1,
};
const reply: AppendEntriesReply = {
  type: 'appendEntriesReply',
  term: 3,
  success: false,
  prevLogIndex: 4,
  matchIndex: 0,
  conflictTerm: 0,
  conflictIndex: 2,
  round: 1,
};

const snapshot = snapshotOf(40, 2, [slot('a', 1), slot('b', 2), slot('c', 3)]);

describe('commands', () => {
  test.each([
    ['open a session', openSession()],
    ['put x=1 as operation 3 of session 5', inSession(5, 3, put('x', 1))],
    ['configuration: voters 1, 2 and 3', { type: 'configuration', voters: [1, 2, 3], oldVoters: null, learners: [] }],
    [
      'configuration: old voters 1 and 2, new voters 3 and 4, learner 5',
      { type: 'configuration', voters: [3, 4], oldVoters: [1, 2], learners: [5] },
    ],
    ['configuration: old voter 1, new voter 4', { type: 'configuration', voters: [4], oldVoters: [1], learners: [] }],
    ['read x (readIndex)', read('x', 'readIndex')],
    ['read x (stale, at index 7 or later)', read('x', 'stale', 7)],
    ['add node 4 as a learner', addLearner(4)],
    ['promote learner 4 to voter', promoteLearner(4)],
    ['add node 4 as a voter', addVoter(4)],
    ['remove node 4', removeNode(4)],
    ['change the voters to nodes 1, 4 and 5', changeVoters([4, 1, 5])],
    ['transfer leadership to node 2', transferLeadership(2)],
    ['take a snapshot', takeSnapshot()],
  ] as const)('%s', (words, command) => {
    expect(raftNarrator.command(command)).toBe(words);
  });
});

describe('records', () => {
  test.each([
    ['term 3, no vote', { type: 'hardState', term: 3, votedFor: null }],
    ['entry 5: term 3, no-op', { type: 'append', index: 5, entry: createEntry(3, null) }],
    ['log truncated from index 5', { type: 'truncate', fromIndex: 5 }],
    ['the snapshot up to index 40 of term 2', { type: 'snapshot', snapshot }],
    [
      'term 3, a vote for node 1, the snapshot up to index 40 of term 2 and an empty log',
      { type: 'checkpoint', term: 3, votedFor: 1, snapshot, entries: [] },
    ],
    [
      'term 3, no vote, the snapshot up to index 40 of term 2 and a log up to index 41',
      { type: 'checkpoint', term: 3, votedFor: null, snapshot, entries: [createEntry(3, null)] },
    ],
  ] as const)('%s', (words, record) => {
    expect(raftNarrator.record(record)).toBe(words);
  });
});

describe('events', () => {
  test.each([
    ['has an election timeout', { type: 'timer', timer: 'election' }],
    ['has a leadership transfer timeout', { type: 'timer', timer: 'transfer' }],
    ['checks which reads have waited too long for a read index', { type: 'timer', timer: 'read' }],
    ['has a heartbeat timeout', { type: 'timer', timer: 'heartbeat' }],
    ['has its snapshot up to index 7 on disk', { type: 'resumed', signal: { type: 'snapshotSaved', index: 7 } }],
    ['receives request 1 to remove node 4', { type: 'request', request: 1, command: removeNode(4) }],
  ] as const)('%s', (words, event) => {
    expect(raftNarrator.event({ nowUs: 0, wallUs: 0, ...event })).toBe(words);
  });
});

describe('messages', () => {
  test.each([
    ['a heartbeat (term 3)', append],
    ['a heartbeat (term 3, committed up to 4)', { ...append, leaderCommit: 4 }],
    ['entry 5 (term 3, put x=1, after index 4 of term 2)', { ...append, entries: [createEntry(3, put('x', 1))] }],
    [
      'entry 1 (term 2, no-op, sent in term 3)',
      { ...append, prevLogIndex: 0, prevLogTerm: 0, entries: [createEntry(2, null)] },
    ],
    [
      'entries 5 to 6 (terms 2 3, after index 4 of term 2)',
      { ...append, entries: [createEntry(2, null), createEntry(3, null)] },
    ],
    ['a rejection (it has no index 4, its log ends at 1)', reply],
    ['a rejection (its index 4 is of term 1, which starts at index 2)', { ...reply, conflictTerm: 1 }],
    ['a rejection (its term is already 3)', { ...reply, conflictIndex: 0 }],
    ['an acknowledgement (up to index 4)', { ...reply, success: true, matchIndex: 4 }],
    ['a vote (term 2)', { type: 'requestVoteReply', term: 2, voteGranted: true }],
    ['a vote rejection (term 2)', { type: 'requestVoteReply', term: 2, voteGranted: false }],
    ['a pre-vote (for term 3)', { type: 'requestPreVoteReply', term: 2, forTerm: 3, preVoteGranted: true }],
    [
      'a pre-vote rejection (for term 3, its own term is 5)',
      { type: 'requestPreVoteReply', term: 5, forTerm: 3, preVoteGranted: false },
    ],
    [
      'a pre-vote request (for term 3, empty log)',
      { type: 'requestPreVote', term: 3, candidate: 1, lastLogIndex: 0, lastLogTerm: 0 },
    ],
    [
      'a vote request (term 2, log ends at index 7 of term 1)',
      { type: 'requestVote', term: 2, candidate: 1, lastLogIndex: 7, lastLogTerm: 1, transfer: false },
    ],
    [
      'a vote request (term 2, empty log, leadership transfer)',
      { type: 'requestVote', term: 2, candidate: 1, lastLogIndex: 0, lastLogTerm: 0, transfer: true },
    ],
    ['the snapshot up to index 40 (term 2)', chunk(snapshot)],
    ['pieces 1 to 2 of 3 of the snapshot up to index 40 (term 2)', chunk(snapshot, 0, 2)],
    ['piece 3 of 3 of the snapshot up to index 40 (term 2)', chunk(snapshot, 2, 1)],
    ['a progress report on the snapshot up to index 40 (it has 2 pieces)', received({ index: 40, received: 2 })],
    ['a progress report on the snapshot up to index 40 (it has 0 pieces)', received({ index: 40 })],
    ['an acknowledgement of the snapshot up to index 40', received({ index: 40, received: 3, matchIndex: 40 })],
    ['a request for an immediate election (term 2)', { type: 'timeoutNow', term: 2, leader: 1 }],
    ['a request for a read index', { type: 'readIndex', term: 2, ordinal: 7 }],
    ['read index 9', { type: 'readIndexReply', term: 2, ordinal: 7, readIndex: 9 }],
  ] as const)('%s', (words, message) => {
    expect(raftNarrator.message(message)).toBe(words);
  });
});

describe('effects', () => {
  test('heartbeats and their replies are not described', () => {
    expect(raftNarrator.effect({ type: 'send', to: 2, message: append })).toBeNull();
    expect(
      raftNarrator.effect({ type: 'send', to: 2, message: { ...reply, success: true, matchIndex: 4 } }),
    ).toBeNull();
  });

  test('rejections are', () => {
    expect(raftNarrator.effect({ type: 'send', to: 2, message: reply })).toBe(
      'sends a rejection to node 2 (it has no index 4, its log ends at 1)',
    );
  });

  test.each([
    ['sends piece 1 of 3 of the snapshot up to index 40 to node 3 (term 2)', chunk(snapshot, 0, 1)],
    [
      'sends a progress report on the snapshot up to index 40 to node 3 (it has 1 piece)',
      received({ index: 40, received: 1 }),
    ],
    ['sends a request for an immediate election to node 3 (term 2)', { type: 'timeoutNow', term: 2, leader: 1 }],
    ['sends a request for a read index to node 3', { type: 'readIndex', term: 2, ordinal: 7 }],
    ['sends read index 9 to node 3', { type: 'readIndexReply', term: 2, ordinal: 7, readIndex: 9 }],
  ] as const)('%s', (words, message) => {
    expect(raftNarrator.effect({ type: 'send', to: 3, message })).toBe(words);
  });

  test('an entry without effect is described as such', () => {
    const apply = { type: 'apply', index: 7, command: put('x', 1), stateHash: 0 } as const;
    expect(raftNarrator.effect(apply)).toBe('applies entry 7 (put x=1)');
    expect(raftNarrator.effect({ ...apply, tookEffect: false })).toBe('applies entry 7 (put x=1) without effect');
  });

  test.each([
    ['answers request 7 (done at index 3)', { type: 'ok', result: { index: 3, value: null } }],
    ['answers request 7 ("v" at index 3)', { type: 'ok', result: { index: 3, value: 'v' } }],
    ['answers request 7 (not set at index 3)', { type: 'ok', result: { index: 3, value: false } }],
    ['redirects request 7 to node 2', { type: 'redirect', to: 2 }],
    ['rejects request 7 because it knows no leader', { type: 'redirect' }],
    ['rejects request 7 (change in progress)', { type: 'fail', reason: 'change-in-progress' }],
    ['answers request 7 (outcome unknown)', { type: 'unknown' }],
  ] as const)('%s', (words, answer) => {
    expect(raftNarrator.effect({ type: 'reply', request: 7, answer })).toBe(words);
  });
});
