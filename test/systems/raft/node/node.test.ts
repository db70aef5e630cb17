// The node as a whole: it is safe under any schedule, it is deterministic, and the cluster recovers
// afterwards. Tests for single sentences of the paper are in test/paper/.
import { describe, expect, test } from 'vitest';
import { defaultSettings } from '../../../../src/consensus/log/settings.ts';
import { createRaft } from '../../../../src/systems/raft/node/node.ts';
import { rules, type Rules } from '../../../../src/systems/raft/node/rules.ts';
import type { RaftState } from '../../../../src/systems/raft/node/state.ts';
import { appendEntries, deliverAll, leader, requestVote, type TestNode } from '../../../support/raft-node.ts';
import { logsMatch, storm } from '../../../support/storm.ts';

const put = { type: 'put', key: 'x', value: 1 } as const;
const seeds = Array.from({ length: 400 }, (_, i) => i + 1);
const few = seeds.slice(0, 40);

describe('under a random schedule', () => {
  test('there is at most one leader in a term, the logs match, and entries are committed', () => {
    let committed = 0;
    for (const seed of few) {
      const outcome = storm(rules, seed);
      expect(outcome.violation, `seed ${seed}`).toBeNull();
      for (const one of outcome.nodes) {
        for (const other of outcome.nodes) expect(logsMatch(one, other), `seed ${seed}`).toBe(true);
      }
      committed += outcome.committed;
    }
    expect(committed).toBeGreaterThan(5 * few.length);
  });

  test('the same schedule leads to the same messages', () => {
    for (const seed of few.slice(0, 10)) {
      expect(storm(rules, seed).record).toEqual(storm(rules, seed).record);
    }
  });

  test('after an election and some heartbeats, all nodes have the same state', () => {
    for (const seed of few.slice(0, 20)) {
      const { nodes } = storm(rules, seed);
      recover(nodes);
      expect(new Set(nodes.map((node) => node.state.machine.stateHash)).size, `seed ${seed}`).toBe(1);
      expect(new Set(nodes.map((node) => node.state.lastApplied)).size, `seed ${seed}`).toBe(1);
      for (const node of nodes) expect(node.state.commitIndex).toBe(node.state.log.lastIndex);
    }
  });

  // Mutants that this simple schedule finds. Campaigns find the others, and test/paper/ has a test against
  // each.
  const mutants: [string, Rules][] = [
    ['mayGrantVote', { ...rules, mayGrantVote: (state, request) => request.term === state.currentTerm }],
    ['isLogUpToDate', { ...rules, isLogUpToDate: () => true }],
    ['isNewVote', { ...rules, isNewVote: () => true }],
    ['quorum', { ...rules, quorum: (voters) => Math.ceil(voters / 2) }],
    ['hasMatchingPrev', { ...rules, hasMatchingPrev: (log, request) => request.prevLogIndex <= log.lastIndex }],
    [
      'findConflict',
      { ...rules, findConflict: (log, { prevLogIndex }) => (prevLogIndex < log.lastIndex ? prevLogIndex + 1 : 0) },
    ],
    ['matchIndexOnSuccess', { ...rules, matchIndexOnSuccess: (progress) => progress.nextIndex - 1 }],
    ['ownMatchIndex', { ...rules, ownMatchIndex: (state) => state.log.lastIndex }],
  ];
  test.each(mutants)('a mutant of %s is not safe', (_, broken) => {
    const fallen = seeds.some((seed) => {
      const { violation, nodes } = storm(broken, seed);
      return violation !== null || nodes.some((one) => nodes.some((other) => !logsMatch(one, other)));
    });
    expect(fallen).toBe(true);
  });
});

describe('the protocol interface', () => {
  const raft = createRaft(rules);
  const context = { id: 1, nodes: [1, 2, 3], settings: defaultSettings, recovered: [], nowUs: 0, wallUs: 0 };

  test('equal states and events give equal effects', () => {
    const events = [
      { type: 'timer', nowUs: 0, wallUs: 0, timer: 'election' },
      { type: 'message', nowUs: 5, wallUs: 0, from: 2, message: requestVote({ term: 2 }) },
      { type: 'message', nowUs: 9, wallUs: 7, from: 3, message: appendEntries({ term: 3, leader: 3 }) },
    ] as const;
    const [one, other] = [raft.boot(context), raft.boot(context)];
    if (!one.ok || !other.ok) throw new Error('unreachable');
    expect([dataOf(one.state), one.effects]).toEqual([dataOf(other.state), other.effects]);
    for (const event of events) expect(raft.step(one.state, event)).toEqual(raft.step(other.state, event));
    expect(dataOf(one.state)).toEqual(dataOf(other.state));
  });

  test('a node with a damaged journal does not boot', () => {
    const recovered = [{ type: 'damaged', synced: true }] as const;
    expect(raft.boot({ ...context, recovered })).toMatchObject({ ok: false });
  });

  test('an unknown timer has no effect', () => {
    const booted = raft.boot(context);
    if (!booted.ok) throw new Error('unreachable');
    expect(raft.step(booted.state, { type: 'timer', nowUs: 0, wallUs: 0, timer: 'lunch' })).toEqual([]);
  });

  test('each step resets the lowest changed index of the log', () => {
    const node = leader({ log: [1, 1] });
    node.slowDisk = true;
    expect(node.request(1, put).state.log.lowestChange).toBe(4);
    node.fire('heartbeat');
    expect(node.state.log.lowestChange).toBeGreaterThan(node.state.log.lastIndex);
  });
});

/** The state without its functions, which are never equal. */
function dataOf({ machine, ...rest }: RaftState): unknown {
  return { ...rest, pieces: machine.pieces(), stateHash: machine.stateHash };
}

/**
 * With fast disks and a whole network, nodes start elections in turn until one leads and all others follow.
 */
function recover(nodes: readonly TestNode[]): void {
  for (const node of nodes) {
    node.slowDisk = false;
    node.sync();
  }
  deliverAll(nodes);
  for (let round = 0; round < 20; round++) {
    const newest = Math.max(...nodes.map((node) => node.state.currentTerm));
    const ruler = nodes.find((node) => node.state.role === 'leader' && node.state.currentTerm === newest);
    if (ruler === undefined) nodes[round % nodes.length]?.fire('election');
    else if (ruler.state.log.lastTerm === newest) ruler.fire('heartbeat');
    else ruler.request(-1, put);
    deliverAll(nodes);
  }
}
