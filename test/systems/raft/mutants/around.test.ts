// Bugs that need a hook around a whole step: it sees the state before and after, and can skip or repeat the
// step.

import { describe, expect, test } from 'vitest';
import { rewrite } from '../../../../src/systems/raft/mutants/common-bugs.ts';
import { type Around, type RaftVariant, variantProtocol } from '../../../../src/systems/raft/mutants/raft-variant.ts';
import {
  appendEntries,
  entries,
  leader,
  matched,
  requestVote,
  TestNode,
  type NodeOptions,
} from '../../../support/raft-node.ts';

/** A node with a bug, and a function that returns how often the bug took effect. */
function broken(change: Pick<RaftVariant, 'around' | 'rules'>): {
  readonly options: NodeOptions;
  readonly count: () => number;
} {
  let count = 0;
  const raft = variantProtocol({ id: 'bug', explanation: 'A bug.', source: 'Raft', ...change }, () => {
    count++;
  });
  return { options: { raft }, count: () => count };
}

describe('a hook around a step', () => {
  const twice: Around = (state, event, step, tookEffect) => {
    if (state.role !== 'follower' || event.type !== 'message') return step(event);
    tookEffect();
    return [...step(event), ...step(event)];
  };

  test('can repeat it: a follower handles each message twice', () => {
    const { options, count } = broken({ around: twice });
    const node = new TestNode(options).receive(2, appendEntries({ term: 1, entries: entries([1, 1]) }));
    expect(node.take()).toHaveLength(2);
    expect(node.terms).toEqual([1, 1]);
    expect(node.state.log.lowestChange, 'the first of the two steps has changed the log').toBe(1);
    expect(count()).toBe(1);
  });

  test('can skip it: a follower ignores its leader', () => {
    const { options, count } = broken({
      around: (_state, event, step, tookEffect) => {
        if (event.type !== 'message') return step(event);
        tookEffect();
        return [];
      },
    });
    const node = new TestNode(options).receive(2, appendEntries({ term: 1, entries: entries([1]) }));
    expect([node.take(), node.terms, count()]).toEqual([[], [], 1]);
  });

  test('can use the state from before: a node answers with the term that it had', () => {
    const { options, count } = broken({
      around: (state, event, step, tookEffect) => {
        const { currentTerm: term } = state;
        return rewrite((effect) => [
          effect.type !== 'persist'
            ? effect
            : {
                ...effect,
                then: effect.then.map((each) =>
                  each.type === 'send' ? { ...each, message: { ...each.message, term } } : each,
                ),
              },
        ])(state, event, step, tookEffect);
      },
    });
    const node = new TestNode({ ...options, term: 3 });
    expect(node.receive(2, requestVote({ term: 5 })).takeOne()).toMatchObject({ type: 'requestVoteReply', term: 3 });
    expect(node.receive(2, requestVote({ term: 5 })).takeOne()).toMatchObject({ term: 5 });
    expect(count(), 'the second answer is as it should be').toBe(1);
  });

  test('can change the state afterwards: a leader forgets an acknowledgement', () => {
    const { options, count } = broken({
      around: (state, event, step, tookEffect) => {
        const effects = step(event);
        for (const follower of state.progress) {
          if (follower.matchIndex > 0) tookEffect();
          follower.matchIndex = 0;
        }
        return effects;
      },
    });
    const node = leader({ ...options, log: [1] });
    expect(count()).toBe(0);
    node.receive(2, matched(2, 2));
    expect([node.progress(2).matchIndex, count()]).toEqual([0, 1]);
  });
});

test('a replaced rule takes effect when its answer differs from that of the correct rule', () => {
  const { options, count } = broken({ rules: { isLogUpToDate: () => true } });
  const node = new TestNode({ ...options, log: [1, 1] });
  node.receive(2, requestVote({ term: 2, lastLogIndex: 2, lastLogTerm: 1 }));
  expect(count()).toBe(0);
  node.receive(3, requestVote({ term: 3, candidate: 3, lastLogIndex: 1, lastLogTerm: 1 }));
  expect(count()).toBe(1);
});
