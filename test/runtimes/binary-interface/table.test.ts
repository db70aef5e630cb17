import { expect, test } from 'vitest';
import { EFFECTS, EVENTS, PLACE } from '../../../src/runtimes/binary-interface/codes.ts';
import {
  type Constant,
  FEATURES,
  MESSAGE_FLAGS,
  MESSAGE_TYPES,
  RECORDS,
  ROLES,
} from '../../../src/runtimes/binary-interface/table.ts';

type Rows = { readonly [name: string]: Constant };

const codes = (...tables: readonly Rows[]): number[] =>
  tables.flatMap((rows) => Object.values(rows).map(({ code }) => code));

test.each([
  ['events', codes(EVENTS)],
  ['effects and records', codes(EFFECTS, RECORDS)],
])('%s have different codes, which fit in a byte', (_, all) => {
  expect(new Set(all).size).toBe(all.length);
  expect(Math.max(...all)).toBeLessThan(256);
});

test.each([
  ['features', codes(FEATURES)],
  ['message flags', codes(MESSAGE_FLAGS)],
])('%s have one bit each', (_, all) => {
  expect(all).toEqual(all.map((_code, i) => 1 << i));
});

test.each([
  ['roles', codes(ROLES)],
  ['message types', codes(MESSAGE_TYPES)],
])('the code of %s is their position', (_, all) => {
  expect(all).toEqual(all.map((_code, i) => i));
});

// The SDKs follow the table, so the conformance test does not notice a changed code. Built adapters do.
test.each<[string, Rows, string]>([
  [
    'events',
    EVENTS,
    'describe start stop tick wake receive propose read campaign transfer compact stored changeMembers',
  ],
  [
    'effects and records',
    { ...EFFECTS, ...RECORDS },
    'send state entry truncate snapshot write writeAndWait apply confirmRead wakeAt note refuse fail useMembers value',
  ],
  [
    'features',
    FEATURES,
    'reads leases campaign transfer snapshots late-callbacks membership joint-changes resumed-leaders',
  ],
  ['roles', ROLES, 'follower candidate leader preCandidate'],
  ['message flags', MESSAGE_FLAGS, 'granted matches hasSnapshot'],
  [
    'message types',
    MESSAGE_TYPES,
    'appendEntries appendEntriesReply heartbeat heartbeatReply requestVote requestVoteReply requestPreVote ' +
      'requestPreVoteReply installSnapshot installSnapshotReply timeoutNow readIndex readIndexReply other',
  ],
])('the released %s keep the order of their codes', (_, rows, released) => {
  const names = Object.entries(rows)
    .sort(([, one], [, other]) => one.code - other.code)
    .map(([name]) => name);
  expect(names.slice(0, released.split(' ').length).join(' ')).toBe(released);
});

test('a request has its node, its time and its seed at the released places', () => {
  expect(PLACE).toEqual({ node: 1, now: 5, seed: 18 });
});
