// Explanations of real violations: that they hold what the bug is about, and little else.

import { describe, expect, test } from 'vitest';
import acknowledgement from '../../../scenarios/acknowledgement-waits-for-the-disk.ts';
import doubleVote from '../../../scenarios/double-vote-after-a-crash.ts';
import figure8 from '../../../scenarios/figure-8.ts';
import twoAdds from '../../../scenarios/membership-bug-two-adds.ts';
import { explain, type Explanation } from '../../../src/debug/explain/explain.ts';
import { playScenario, type Scenario } from '../../../src/debug/scenario/scenario.ts';
import { hasNews, storyOf } from '../../../src/report/runs/story.ts';
import type { Case } from '../../../src/run/cases/case-type.ts';
import { findProfile } from '../../../src/run/plans/profile.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { findTarget } from '../../../src/run/target.ts';
import type { System } from '../../../src/system-interface/system.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';
import { registerSystem } from '../../../src/systems/register/system.ts';
import { failingCases } from '../../support/failing-cases.ts';
import { MEMBERSHIP_BUG_CASES, savedRun } from '../shrink/saved-cases.ts';

function explained(testCase: Case, system: System = raftSystem, checker?: string): Explanation {
  const found = findTarget(testCase, system, checker);
  if (found === null) throw new Error('nothing fell');
  return explain(found, system, undefined, hasNews(system.narrate));
}

/** A line for each step. */
function told(explanation: Explanation, system: System = raftSystem): readonly string[] {
  return storyOf(explanation, system.narrate).map(({ subject, text }) => `${subject} ${text}`);
}

function played(scenario: Scenario, mutant: string): Case {
  const { clusters } = playScenario(scenario, { mutant });
  const failed = clusters.find((cluster) => findTarget(cluster.case, raftSystem) !== null);
  if (failed === undefined) throw new Error('nothing fell');
  return failed.case;
}

function drawn(mutant: string, seed: number, profile?: string, system: System = raftSystem): Case {
  const known = findProfile(system, profile);
  if (known === undefined) throw new Error('no such profile');
  return drawCase(system, known, seed, 'outcome', { mutant });
}

/** Each of these is told, in this order. */
function expectStory(lines: readonly string[], ...claims: readonly RegExp[]): void {
  let from = 0;
  for (const claim of claims) {
    const found = lines.findIndex((line, i) => i >= from && claim.test(line));
    expect(found, `${String(claim)} after line ${from} of\n${lines.join('\n')}`).toBeGreaterThanOrEqual(0);
    from = found + 1;
  }
}

describe('the story of', () => {
  test('a double vote holds both candidates, the first vote, the crash, the loss and the second vote', () => {
    const lines = told(explained(played(doubleVote, 'vote-not-persisted')));
    expectStory(
      lines,
      /^node 1 .*becomes candidate of term 1/,
      /^node 3 .*becomes candidate of term 1/,
      /^node 2 .*votes for node 1/,
      /^node 2 crashes/,
      /^node 2 starts .*has lost its vote for node 1 in term 1/,
      /^node 2 .*votes for node 3 in term 1/,
    );
    expect(lines.length).toBeLessThanOrEqual(8);
  });

  test('two leaders of one term holds the votes of both', () => {
    const lines = told(explained(played(doubleVote, 'vote-not-persisted'), raftSystem, 'election-safety'));
    expectStory(
      lines,
      /^node 2 .*votes for node 1/,
      /^node 1 .*becomes leader of term 1/,
      /has lost its vote/,
      /^node 2 .*votes for node 3/,
      /^node 3 .*becomes leader of term 1/,
    );
  });

  test('Figure 8 holds the elections of both leaders, the old entry, its commitment, and who leads without it', () => {
    const lines = told(explained(played(figure8, 'commit-prior-term')));
    expectStory(
      lines,
      /^node 1 .*becomes leader of term 2/,
      /^node 1 .*appends entry 2 \(term 2/,
      /^node 5 .*becomes leader of term 3/,
      /^node 5 .*appends entry 2 \(term 3/,
      /^node 1 .*becomes leader of term 4/,
      /^node 3 .*sent in term 4\).* appends entry 2 \(term 2/,
      /^node 1 .*commits up to index 2/,
      /^node 5 .*becomes leader of term 5/,
    );
    expect(lines.length).toBeLessThanOrEqual(30);
  });

  test('an acknowledgement before its time holds the append that it is for, and the commitment', () => {
    expectStory(
      told(explained(played(acknowledgement, 'ack-before-sync'))),
      /appends entry \d+.*acknowledgement/,
      /commits up to/,
    );
  });

  test('two changes of the membership holds both configurations', () => {
    expectStory(
      told(explained(played(twoAdds, 'single-no-term-commit'))),
      /new configuration \(voters/,
      /becomes leader/,
      /new configuration \(voters/,
    );
  });

  test.each([
    ['vote-not-persisted', 'one-vote-per-term', [/has lost its vote/, /votes for node/]],
    ['commit-prior-term', 'leader-completeness', [/becomes leader/, /commits up to index/, /becomes leader/]],
    ['no-uptodate', 'leader-completeness', [/commits up to index/, /becomes leader/]],
    ['ack-before-sync', 'committed-on-quorum', [/acknowledgement/, /commits up to index/]],
    ['single-no-term-commit', 'leader-completeness', [/new configuration/, /becomes leader/]],
  ] as const)('%s leaves out most events', (mutant, checker, claims) => {
    const cases =
      mutant === 'single-no-term-commit'
        ? MEMBERSHIP_BUG_CASES.map((name) => savedRun(name).testCase)
        : failingCases({ mutant, checker }, 3);
    const stories = cases.map((testCase) => {
      const explanation = explained(testCase, raftSystem, checker);
      const lines = told(explanation);
      expectStory(lines, ...claims);
      expect(explanation.events).toBeGreaterThan(3 * lines.length);
      return lines.length;
    });
    expect(Math.min(...stories)).toBeLessThanOrEqual(40);
  });

  test('the register that forgets what it had answered', () => {
    const explanation = explained(drawn('ack-before-sync', 3, undefined, registerSystem), registerSystem);
    expectStory(told(explanation, registerSystem), /begins to write version 2/, /has lost version 2/);
  });

  test('what did not happen is what did since it was waited for, from the heal on', () => {
    const explanations = failingCases({ mutant: 'no-noop', checker: 'liveness-after-heal' }, 6).map((testCase) =>
      explained(testCase, raftSystem, 'liveness-after-heal'),
    );
    for (const explanation of explanations) {
      const { violation, slice } = explanation;
      expect(violation).toMatchObject({ checker: 'liveness-after-heal', awaitedSince: slice.steps[0]?.traced.event });
      expect(told(explanation)[0]).toBe('network heals, all faults end and crashed nodes restart');
      expect(slice.steps.length).toBeLessThanOrEqual(30);
    }
    const lines = explanations.flatMap(({ states }) => states.flatMap((state) => state.lines));
    expect(lines).toContainEqual(expect.stringMatching(/is waiting until an entry of term \d+ is committed/));
  });
});

test('a vote that waited for the disk is explained by its own request, not by later ones', () => {
  const [testCase] = failingCases({ mutant: 'vote-not-persisted', checker: 'persist-before-send', stopAt: 'rule' });
  if (testCase === undefined) throw new Error('no such case');
  expect(told(explained(testCase)).length).toBeLessThanOrEqual(8);
});

test('every reason is an earlier step, and the same Case is explained in the same words', () => {
  const [testCase] = failingCases({ mutant: 'no-uptodate', checker: 'leader-completeness' });
  if (testCase === undefined) throw new Error('no such case');
  const [first, second] = [explained(testCase), explained(testCase)].map((each) => storyOf(each, raftSystem.narrate));
  expect(first).toEqual(second);
  for (const { number, because } of first ?? []) expect(because.every((reason) => reason < number)).toBe(true);
});
