// What a protocol gets that only describes its nodes: all checkers that its description allows, goals, explanations and
// the page.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { at, present } from '../../src/base/assert.ts';
import type { NodeContract, NodeState } from '../../src/facts/contract.ts';
import { checkersOf } from '../../src/facts/inspect.ts';
import { recordRun } from '../../src/report/recording/record-run.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { type Small, smallContract } from '../support/small-raft.ts';
import { describedBy, smallRaftSystem } from '../support/small-raft-system.ts';

const profile = at(smallRaftSystem.profiles, 0);

function drawn(seed: number, mutant?: string): Case {
  return drawCase(smallRaftSystem, profile, seed, 'outcome', mutant === undefined ? {} : { mutant });
}

test('the correct protocol passes, and reaches the goals of elections and replication', () => {
  const reached = new Set<string>();
  for (let seed = 0; seed < 15; seed++) {
    const { violations, unknown, goals } = run(drawn(seed), smallRaftSystem);
    expect({ seed, violations, unknown }).toEqual({ seed, violations: [], unknown: null });
    for (const [goal, count] of Object.entries(goals)) if (count > 0) reached.add(goal);
  }
  expect([...reached]).toEqual(
    expect.arrayContaining([
      'leader-elected',
      'two-leaders-at-once-in-different-terms',
      'suffix-truncated',
      'client-redirected',
      'node-restarted',
    ]),
  );
});

describe('a node is judged the same', () => {
  const judged = (contract: NodeContract<Small>, probes?: Parameters<typeof describedBy>[1]): void => {
    for (let seed = 0; seed < 5; seed++) {
      const { violations, unknown, events } = run(drawn(seed), describedBy(contract, probes));
      expect({ seed, violations, unknown }).toEqual({ seed, violations: [], unknown: null });
      expect(events).toBeGreaterThan(100);
    }
  };

  test('if its log holds copies of the commands, with their members in another order', () => {
    judged({
      ...smallContract,
      view: (state) => {
        const view = smallContract.view(state);
        const entryAt = (index: number) => {
          const { term, command } = view.log.entryAt(index);
          return {
            term,
            command:
              command === null || command === undefined ? null : Object.fromEntries(Object.entries(command).reverse()),
          };
        };
        const log = {
          baseIndex: 0,
          baseTerm: 0,
          get lastIndex() {
            return view.log.lastIndex;
          },
          entryAt,
        };
        return Object.defineProperty(Object.create(view) as NodeState, 'log', { value: log });
      },
    });
  });

  test('if the last requests include no read', () => {
    judged(smallContract, [{ type: 'put', key: 'a', value: 'probe' }]);
  });
});

describe('a description is refused', () => {
  const thrownFor = (view: (state: NodeState) => NodeState, omits = smallContract.omits ?? []): string => {
    const contract = { ...smallContract, omits, view: (state: Small['state']) => view(smallContract.view(state)) };
    return run(drawn(1), describedBy(contract))
      .violations.map(({ message }) => message)
      .join();
  };

  test('if the view of a node does not follow its state', () => {
    expect(thrownFor((view) => ({ ...view }))).toContain('must return an object that always shows the current state');
  });

  test('if `omits` does not fit the view', () => {
    expect(thrownFor((view) => view, [])).toContain("has no `adopted`; add it, or add 'configuration' to `omits`");
    expect(thrownFor((view) => view, ['votes', 'configuration', 'snapshots', 'progress'])).toContain(
      'has `votesGranted`, but `omits`',
    );
  });

  test('if it knows other roles', () => {
    const primary = (view: NodeState): NodeState =>
      Object.defineProperty(Object.create(view) as NodeState, 'role', {
        get: () => (view.role === 'leader' ? 'primary' : view.role),
      });
    expect(thrownFor(primary)).toContain('must be follower, candidate or leader: primary');
  });
});

test('checkers that need more than the description are off, and say what they need', () => {
  const off = checkersOf(smallContract).filter(({ missing }) => missing.length > 0);
  expect(Object.fromEntries(off.map(({ name, missing }) => [name, missing]))).toEqual({
    'configuration': ['configuration'],
    'read-indexes': ['readIndexes'],
    'replication-progress': ['progress'],
    'role-changes': ['progress'],
  });
});

test('the documentation lists the checkers that each part of a description is needed for', () => {
  const rows = readFileSync('docs/guides/own-consensus.md', 'utf8').matchAll(/^\| `(\w+)`[^|]*\| (.*) \|$/gm);
  const whole = { ...smallContract, omits: [], showsReadIndexes: true };
  const parts = {
    votesGranted: 'votes',
    adopted: 'configuration',
    snapshot: 'snapshots',
    progress: 'progress',
  } as const;
  const off = [...rows].map(([, member = '', names = '']) => {
    const without =
      member in parts ? { ...whole, omits: [parts[member as keyof typeof parts]] } : { ...whole, [member]: undefined };
    const missing = checkersOf(without)
      .filter((checker) => checker.missing.length > 0)
      .map(({ name }) => `\`${name}\``);
    return [member, missing.sort(), names === 'none' ? [] : names.split(', ').sort()] as const;
  });
  expect(off).toHaveLength(8);
  for (const [member, missing, listed] of off) expect({ member, listed }).toEqual({ member, listed: missing });
});

describe('a node that votes twice', () => {
  const seed = Array.from({ length: 60 }, (_, each) => each).find((each) =>
    run(drawn(each, 'votes-twice'), smallRaftSystem).violations.some(
      ({ checker }) => checker === 'one-vote-per-term' || checker === 'election-safety',
    ),
  );
  const testCase = drawn(present(seed, 'the bug is found'), 'votes-twice');
  const view = recordRun(testCase, smallRaftSystem);
  const violation = present(
    view.violations.find(({ class: severity }) => severity === 'outcome'),
    'an outcome',
  );

  test('is explained by the votes that it gave', () => {
    const text = [...view.slice(violation)].flatMap((event) => view.words(event)).join('\n');
    expect(text).toMatch(/becomes candidate of term \d+ \(votes for itself\)/);
    expect(text).toMatch(/votes for node \d/);
  });

  test('is drawn on the page of the run, with its log', () => {
    const picture = present(
      view.nodes
        .map((node) => view.picture(node, violation.event))
        .find((each) => each !== null && each.lastIndex > 0) ?? undefined,
      'a node with a log',
    );
    expect(picture.cell(1)).toMatchObject({ index: 1, text: 'no-op' });
    expect(picture.members).toEqual(testCase.plan.nodes);
  });
});
