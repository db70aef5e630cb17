// `NodeMirror.step` skips most comparisons if a step looks usual. That must not hide a fact.

import { afterEach, expect, test } from 'vitest';
import { JournalMirror } from '../../../src/facts/observe/journal-mirror.ts';
import { NodeMirror } from '../../../src/facts/observe/node-mirror.ts';
import { FACTS } from '../../../src/facts/tellers.ts';
import type { Case } from '../../../src/run/cases/case-type.ts';
import { drawCase } from '../../../src/run/plans/swarm.ts';
import { run } from '../../../src/run/run.ts';
import type { System } from '../../../src/system-interface/system.ts';
import { raftSystem } from '../../../src/systems/raft/system.ts';

/** The methods of the mirror that the test wraps. One of them is private. */
type Methods = { [name in 'step' | 'followUnusual']: (this: { adopted: object }, ...values: unknown[]) => unknown };

const methods = NodeMirror.prototype as unknown as Methods;
const original = { step: methods.step, followUnusual: methods.followUnusual };

afterEach(() => {
  Object.assign(methods, original);
});

/** Returns the facts of a run with their values, and how many steps took the fast path. */
function observed(testCase: Case, forcesSlowPath: boolean) {
  const facts: string[] = [];
  let fastSteps = 0;
  methods.step = function (...values) {
    fastSteps++;
    // An equal copy of the configuration makes the step look unusual, and means nothing else.
    if (forcesSlowPath) this.adopted = { ...this.adopted };
    return original.step.apply(this, values);
  };
  methods.followUnusual = function (...values) {
    fastSteps--;
    return original.followUnusual.apply(this, values);
  };
  const inspect: System['inspect'] = (settings, moment) => {
    const inspection = raftSystem.inspect(settings, moment);
    const record =
      (fact: string) =>
      (...values: readonly unknown[]) =>
        facts.push(`${moment.event} ${fact} ${JSON.stringify(values.map(shown))}`);
    inspection.listen?.('test', Object.fromEntries(FACTS.map((fact) => [fact, record(fact)])));
    return inspection;
  };
  run(testCase, { ...raftSystem, inspect });
  return { facts, fastSteps };
}

function shown(value: unknown): unknown {
  if (!(value instanceof NodeMirror)) return value instanceof JournalMirror ? 'journal' : value;
  const { id, currentTerm, votedFor, role, leader, commitIndex, lastApplied, isWaiting, snapshot, log } = value;
  const indexes = [snapshot?.index, log.firstIndex, log.lastIndex, value.configuration.index];
  return [id, currentTerm, votedFor, role, leader, commitIndex, lastApplied, isWaiting, ...indexes];
}

test('the slow path tells the same facts as the fast one, in every profile', () => {
  const kinds = new Set<string | undefined>();
  for (const profile of raftSystem.profiles) {
    const testCase = drawCase(raftSystem, profile, 1, 'outcome', {});
    const [usual, forced] = [observed(testCase, false), observed(testCase, true)];
    expect(usual.fastSteps).toBeGreaterThan(0);
    expect(forced.fastSteps).toBe(0);
    expect(forced.facts, profile.name).toEqual(usual.facts);
    for (const fact of usual.facts) kinds.add(fact.split(' ')[1]);
  }
  const rare = ['onVoteCounted', 'onPreVotes', 'onTransfer', 'onSnapshotTaken', 'onSnapshotInstalled', 'onTruncate'];
  expect(rare.filter((fact) => !kinds.has(fact))).toEqual([]);
});
