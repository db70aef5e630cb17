// Raft in words: what is said of what has changed in a node, and of its state.

import { describe, expect, test } from 'vitest';
import {
  addVoter,
  changeVoters,
  inSession,
  openSession,
  put,
  read,
  takeSnapshot,
  transferLeadership,
} from '../../../src/debug/scenario/commands.ts';
import { playScenario } from '../../../src/debug/scenario/scenario.ts';
import type { ScenarioWorld } from '../../../src/debug/scenario/scenario-world.ts';
import type { Change } from '../../../src/kernel/trace.ts';
import type { NodeEvent } from '../../../src/protocol.ts';
import { raftNarrator } from '../../../src/systems/raft/narrate.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';

describe('changes', () => {
  test('a term, a vote, a log and a commit are described; the same again is not', () => {
    const logs = { 1: [1, 1], 2: [1, 2, 2], 3: [1] };
    const described = changesIn((world) => {
      const cluster = world.cluster({ nodes: 3, network: 'held', logs, terms: { 1: 2 }, settings: { noOp: false } });
      cluster.stand(1, [3]);
      cluster.propose(1, put('x', 1));
      cluster.letTalk(1, 2, 3);
      cluster.heartbeat(1);
      cluster.letTalk(1, 2, 3);
    });
    expect(described.get(1)).toEqual([
      'starts as a follower in term 2 with a log up to index 2 of term 1',
      'becomes candidate of term 3 (votes for itself)',
      'now has 1 of 3 votes',
      'becomes leader of term 3 (votes: 1, 3)',
      'appends entry 3 (term 3, put x=1)',
      'lowers nextIndex for node 2 to 2',
      'lowers nextIndex for node 3 to 2',
      'commits up to index 3',
    ]);
    expect(described.get(2)).toEqual([
      'starts as a follower in term 2 with a log up to index 3 of term 2',
      'moves to term 3',
      'recognizes node 1 as leader of term 3',
      'truncates its log from index 2 (removes 2 entries)',
      'appends entries 2 to 3 (terms 1 3)',
      'commits up to index 3',
    ]);
    expect(described.get(3)).toEqual(expect.arrayContaining(['moves to term 3', 'votes for node 1']));
  });

  test('a leader that hears of a newer term steps down', () => {
    const described = changesIn((world) => {
      const cluster = world.cluster({ nodes: 3, network: 'held' });
      cluster.stand(1, [2]);
      cluster.timeout(3);
      cluster.timeout(3);
      cluster.deliverAll({ from: 3, to: 1 });
    });
    expect(described.get(1)).toContain('steps down as leader of term 1 (new term: 2)');
  });
});

describe('a node that comes back', () => {
  test('says what it has lost: its vote, and what was not on its disk', () => {
    const described = changesIn((world) => {
      const cluster = world.cluster({ nodes: 3, network: 'held', syncMs: 50 });
      cluster.timeout(1);
      cluster.crash(1, { keeps: 0 });
      cluster.restart(1);
    });
    expect(described.get(1)?.slice(-2)).toEqual([
      'starts as a follower in term 0 with an empty log',
      'has lost its vote for itself in term 1',
    ]);
  });

  test('says nothing of the kind where all was on its disk', () => {
    const described = changesIn((world) => {
      const cluster = world.cluster({ nodes: 3, network: 'held' });
      cluster.stand(1, [2]);
      cluster.propose(1, put('x', 1));
      cluster.crash(1);
      cluster.restart(1);
    });
    expect(described.get(1)?.at(-1)).toMatch(/^starts as a follower in term 1 with a log up to index 2/);
  });
});

describe('what a change came of', () => {
  const all = allChangesIn((world) => {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    cluster.stand(1, [2]);
    cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
  });
  const find = (node: number, text: RegExp | null): Change | undefined =>
    all
      .get(node)
      ?.find((change) => (text === null ? change.text === null : change.text !== null && text.test(change.text)));

  test('is said of votes and elections: the vote is of the voter, the candidacy of the candidate', () => {
    expect(find(1, /becomes candidate/)).toMatchObject({
      sets: expect.arrayContaining(['candidacy/1', 'tally/1', 'vote/1']) as string[],
    });
    expect(find(2, /votes for node 1/)).toMatchObject({ sets: ['vote/1'], heard: ['candidacy/1'], lacks: ['log/1'] });
    expect(find(1, /becomes leader/)).toMatchObject({
      sets: ['role', 'lead/1'],
      needs: expect.arrayContaining(['tally/1']) as string[],
      heard: ['vote/1'],
    });
  });

  test('is said of entries and their commitment: a leader counts who holds them, a follower hears it', () => {
    expect(find(1, /appends entry 2/)).toMatchObject({ sets: ['log/2'], needs: ['lead/1'] });
    expect(find(2, /appends/)?.heard).toEqual(expect.arrayContaining(['lead/1', 'log/1']));
    expect(find(1, null)).toMatchObject({ sets: ['match/2'], heard: ['log/1'] });
    expect(find(1, /commits up to/)?.needs).toEqual(expect.arrayContaining(['lead/1', 'match/2']));
    expect(find(2, /commits up to/)).toMatchObject({ sets: ['commit'], heard: ['commit'] });
  });
});

test('pre-votes are described, and so is a leader that steps down without a majority', () => {
  const described = changesIn((world) => {
    const quick = { electionTimeoutMinUs: 20_000, electionTimeoutMaxUs: 20_000, heartbeatUs: 10_000 };
    const settings = { ...quick, preVote: true, checkQuorum: true };
    const cluster = world.cluster({ nodes: 3, settings, timers: 'automatic', syncMs: 0 });
    cluster.timeout(1);
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 100 });
    cluster.isolate(1);
    cluster.until('it steps down', () => cluster.role(1) === 'follower', { withinMs: 100 });
  });
  expect(described.get(1)).toEqual(
    expect.arrayContaining([
      'starts a pre-vote for term 1',
      'steps down as leader of term 1 because it does not hear from a majority',
    ]),
  );
});

test('a change of membership is described by who goes by which configuration', () => {
  const described = changesIn((world) => {
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held' });
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2, 3);
    cluster.propose(1, changeVoters([3, 4, 5]));
    cluster.letTalk(1, 2, 3, 4, 5);
  });
  expect(described.get(1)).toEqual(
    expect.arrayContaining([
      'switches to a new configuration (old voters 1, 2 and 3, new voters 3, 4 and 5)',
      'switches to a new configuration (voters 3, 4 and 5)',
      'steps down as leader of term 1 because it is no longer a voter',
    ]),
  );
  expect(described.get(4)?.[0]).toBe('starts as a follower in term 0 with an empty log (not a member)');
});

test('a configuration that is truncated is described, and so are votes of two sets of voters', () => {
  const joint = {
    term: 1,
    command: { type: 'configuration', voters: [3, 4, 5], oldVoters: [1, 2, 3], learners: [] },
  } as const;
  const described = changesIn((world) => {
    const logs = { 1: [1, joint], 2: [1, 2] };
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held', logs, log: [1], terms: { 1: 2 } });
    cluster.stand(1, [3, 4]);
    cluster.stand(2, [1, 3]);
    cluster.stand(2, [1, 3]);
    cluster.letTalk(1, 2);
  });
  expect(described.get(1)).toEqual(
    expect.arrayContaining([
      'now has 1 of 3 votes of the old voters and 0 of 3 of the new',
      'now has 2 of 3 votes of the old voters and 1 of 3 of the new',
      'returns to the previous configuration (voters 1, 2 and 3)',
    ]),
  );
});

test('snapshots are described where they are taken and where they are installed', () => {
  const described = changesIn((world) => {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    cluster.stand(1, [2]);
    cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2);
    cluster.propose(1, takeSnapshot());
    cluster.dropAll({ to: 3 });
    cluster.heartbeat(1);
    cluster.letTalk(1, 3);
    cluster.crash(3);
    cluster.restart(3);
  });
  expect(described.get(1)).toEqual(
    expect.arrayContaining(['takes a snapshot up to index 2 of term 1', 'discards its log up to index 2']),
  );
  expect(described.get(3)).toEqual([
    'starts as a follower in term 0 with an empty log',
    'moves to term 1',
    'recognizes node 1 as leader of term 1',
    'installs the snapshot up to index 2 of term 1',
    'starts as a follower in term 1 with an empty log after the snapshot up to index 2 of term 1',
  ]);
});

test('a transfer is described, and that it is given up', () => {
  const described = changesIn((world) => {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    cluster.stand(1, [2]);
    cluster.propose(1, transferLeadership(3));
    cluster.fault({ type: 'fireTimer', node: 1, timer: 'transfer' });
    cluster.letTalk(1, 2);
    cluster.propose(1, transferLeadership(2));
    cluster.letTalk(1, 2);
  });
  expect(described.get(1)?.filter((line) => line.includes('transfer'))).toEqual([
    'starts to transfer leadership to node 3 (accepts no writes until then)',
    'gives up the leadership transfer to node 3',
    'starts to transfer leadership to node 2 (accepts no writes until then)',
  ]);
  expect(described.get(1)).toContain('recognizes node 2 as leader of term 2');
});

test('the state of a node is a few lines', () => {
  const states: (readonly string[])[] = [];
  playScenario(
    {
      title: 'a test',
      source: 'Raft',
      play(world) {
        const cluster = world.cluster({ nodes: 3, network: 'held', log: [1, 1] });
        cluster.stand(1, [2]);
        cluster.letTalk(1, 2);
      },
    },
    {
      watchers: [
        () => ({
          stepped: (node, _event, _effects, state) => {
            if (node === 1) states.push(raftNarrator.state(state as never));
          },
        }),
      ],
    },
  );
  expect(states.at(-1)).toEqual([
    'leader of term 2, voted for itself',
    'log: entries 1 to 3 (terms: 1 ×2, 2)',
    'committed up to index 3, applied up to index 3',
    'initial configuration: voters 1, 2 and 3',
    'node 2: matchIndex 3, nextIndex 4 (replicate)',
    expect.stringMatching(/^node 3: matchIndex 0, nextIndex \d/),
  ]);
});

test('so is one with a snapshot, sessions, a transfer, and reads that wait', () => {
  const lines = linesOf(1, (world) => {
    const settings = { snapshotChunkBytes: 1, leaseReads: true, checkQuorum: true, maxClockDriftPpm: 0 };
    const cluster = world.cluster({
      nodes: 5,
      voters: [1, 2, 3],
      learners: [4],
      network: 'held',
      settings: { ...settings },
    });
    // With leases nobody stands right after it has booted: node 1 does, in vain, an hour later.
    cluster.run(3_600_000);
    cluster.stand(1, [2]);
    cluster.propose(1, openSession());
    cluster.propose(1, inSession(2, 1, put('x', 1)));
    cluster.propose(1, put('y', 2));
    cluster.letTalk(1, 2);
    cluster.propose(1, takeSnapshot());
    cluster.dropAll({ to: 3 });
    cluster.heartbeat(1);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliver({ from: 3, to: 1, kind: 'appendEntriesReply' });
    cluster.propose(1, addVoter(5));
    cluster.propose(1, read('x', 'readIndex'));
    cluster.propose(1, transferLeadership(3));
  });
  expect(lines).toEqual([
    'leader of term 2, voted for itself',
    'log: entries 5 to 5 (terms: 2), compacted up to index 4 of term 2',
    'has the snapshot up to index 4 of term 2 (3 pieces)',
    'committed up to index 4, applied up to index 4',
    'configuration from index 5 (not committed): voters 1, 2, 3 and 5, learner 4',
    expect.stringMatching(/^session 2: last active at \d+ us of log time, remembers answer 1$/),
    expect.stringMatching(/^node 2: matchIndex 4, nextIndex \d \(replicate\)$/),
    'node 3: matchIndex 0, is receiving the snapshot up to index 4 of term 2 (0 of 3 pieces so far)',
    expect.stringMatching(/^node 4: /),
    expect.stringMatching(/^node 5: /),
    'is transferring leadership to node 3 (does not have the whole log yet)',
    expect.stringMatching(/^lease: last answer of a majority \d+ us ago$/),
    expect.stringMatching(/^request \d+ to read x is waiting until a majority has answered round \d+ \(so far: \d+\)$/),
  ]);
});

test('and one that receives a snapshot, and waits for a read index', () => {
  const lines = linesOf(3, (world) => {
    const cluster = world.cluster({ nodes: 3, network: 'held', settings: { snapshotChunkBytes: 1 } });
    cluster.stand(1, [2]);
    cluster.propose(1, put('x', 1));
    cluster.propose(1, put('y', 2));
    cluster.letTalk(1, 2);
    cluster.propose(1, takeSnapshot());
    cluster.dropAll({ to: 3 });
    cluster.heartbeat(1);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliver({ from: 3, to: 1, kind: 'appendEntriesReply' });
    cluster.deliver({ from: 1, to: 3, kind: 'installSnapshot' });
    cluster.propose(3, read('x', 'follower'));
  });
  expect(lines).toEqual([
    'follower of term 1 (leader: node 1), has not voted',
    'log: empty',
    'is receiving the snapshot up to index 3 of term 1 (1 of 2 pieces so far)',
    'committed up to index 0, applied up to index 0',
    'initial configuration: voters 1, 2 and 3',
    expect.stringMatching(/^request \d+ to read x is waiting for a read index$/),
  ]);
});

/** The state of a node at the end of a script. */
function linesOf(node: number, play: (world: ScenarioWorld) => void): readonly string[] {
  let lines: readonly string[] = [];
  playScenario(
    { title: 'a test', source: 'Raft', play },
    {
      watchers: [
        () => ({
          stepped: (each, _event, _effects, state) => {
            if (each === node) lines = raftNarrator.state(state as never);
          },
        }),
      ],
    },
  );
  return lines;
}

/** In words. */
function changesIn(play: (world: ScenarioWorld) => void): ReadonlyMap<number, readonly string[]> {
  return new Map([...allChangesIn(play)].map(([node, changes]) => [node, changes.flatMap(({ text }) => text ?? [])]));
}

function allChangesIn(play: (world: ScenarioWorld) => void): ReadonlyMap<number, readonly Change[]> {
  const teller = raftSystem.narrate.changes();
  const described = new Map<number, Change[]>();
  const note = (node: number, state: unknown, event?: NodeEvent): void => {
    described.set(node, [...(described.get(node) ?? []), ...teller.tell(node, state, event)]);
  };
  playScenario(
    { title: 'a test', source: 'Raft', play },
    {
      watchers: [
        () => ({
          booted: (node, state) => note(node, state),
          stepped: (node, event, _effects, state) => note(node, state, event),
        }),
      ],
    },
  );
  return described;
}
