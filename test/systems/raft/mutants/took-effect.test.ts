// How often a mutant took effect is counted for each run, and counting does not change the run.

import { expect, test } from 'vitest';
import { present } from '../../../../src/base/assert.ts';
import { type Answer, packAnswer, unpackAnswer } from '../../../../src/campaign/queue/wire.ts';
import { drive } from '../../../../src/kernel/drive.ts';
import { packRecording } from '../../../../src/report/recording/pack.ts';
import { recordRun } from '../../../../src/report/recording/record-run.ts';
import { unpackRecording } from '../../../../src/report/recording/unpack.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { makeChoices, type Outcome, outcomeOf, prepare, run } from '../../../../src/run/run.ts';
import type { System } from '../../../../src/system-interface/system.ts';
import { raftSystem } from '../../../../src/systems/raft/system.ts';

const profile = present(raftSystem.profiles[0], 'a profile');
const caseOf = (mutant?: string) => drawCase(raftSystem, profile, 3, 'end', mutant === undefined ? {} : { mutant });

test.each(['no-uptodate', 'ack-before-sync', 'torn-tail'])(
  'counting how often %s takes effect is deterministic and does not change the run',
  (mutant) => {
    const uncounted: System = {
      ...raftSystem,
      mutants: raftSystem.mutants.map((each) => ({ ...each, counted: () => each.protocol })),
    };
    const { tookEffect, ...outcome } = run(caseOf(mutant), raftSystem);
    expect(tookEffect).toBeGreaterThanOrEqual(0);
    expect(run(caseOf(mutant), raftSystem)).toEqual({ tookEffect, ...outcome });
    expect(run(caseOf(mutant), uncounted)).toEqual({ tookEffect: 0, ...outcome });
  },
);

test('the correct Raft has no count', () => {
  expect(run(caseOf(), raftSystem)).not.toHaveProperty('tookEffect');
});

test('the count is kept in the answers of a queue and in recorded runs', () => {
  const testCase = caseOf('ack-before-sync');
  const outcome = run(testCase, raftSystem);
  const answer: Answer = { from: 3, results: [{ type: 'ran', seed: 3, outcome }], wallMs: 1 };
  expect(unpackAnswer(packAnswer(answer))).toEqual(answer);
  const recorded: unknown = JSON.parse(JSON.stringify(packRecording(recordRun(testCase, raftSystem))));
  expect(unpackRecording(recorded).outcome).toEqual(outcome);
});

test('two runs that take turns have separate counts', () => {
  const alone = run(caseOf('ack-before-sync'), raftSystem).tookEffect;
  expect(alone).toBeGreaterThan(0);
  const testCase = caseOf('ack-before-sync');
  const runs = [1, 2].map(() => prepare(testCase, raftSystem, makeChoices(testCase.plan, testCase.choices), []));
  for (const untilUs of [1_000_000, 3_000_000, Infinity]) {
    for (const { simulator, protocol } of runs) drive(simulator, protocol, untilUs, () => false);
  }
  const outcomes = runs.map((running): Outcome => outcomeOf(running, null, testCase.maxEvents));
  expect(outcomes.map(({ tookEffect }) => tookEffect)).toEqual([alone, alone]);
});
