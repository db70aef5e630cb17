/**
 * Runs a case without checkers, to measure their cost, and counts messages and queued events.
 */
import { assert } from '../../src/base/assert.ts';
import { drive } from '../../src/kernel/drive.ts';
import type { Moment, Observer } from '../../src/kernel/observer.ts';
import { SeededChoices } from '../../src/kernel/seeded-choices.ts';
import { Simulator } from '../../src/kernel/simulator.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { type Answers, recording, repeating } from './answers.ts';

/** Returns a function that runs a case without checkers, goals or traces, and returns the number of events. */
export function withoutCheckers(testCase: Case): () => number {
  const answers: Answers = { decisions: [], members: [] };
  const { digest } = run(testCase, recording(raftSystem, answers));
  const system = repeating(raftSystem, answers);
  return () => {
    const outcome = run(testCase, system);
    assert(outcome.digest === digest, 'a run is the same without checkers', testCase.plan.seed);
    return outcome.events;
  };
}

/** Returns the number of messages that a case sends, and the average length of its event queue. */
export function countCase(testCase: Case): { readonly messages: number; readonly meanDepth: number } {
  let messages = 0;
  const simulator = simulatorOf(testCase, () => [
    {
      sent: () => {
        messages++;
      },
    },
  ]);
  let depths = 0;
  let turns = 0;
  drive(simulator, raftSystem.protocol, Infinity, () => {
    depths += simulator.queued;
    turns++;
    return false;
  });
  return { messages, meanDepth: depths / turns };
}

function simulatorOf({ plan }: Case, watchers: (moment: Moment) => readonly Observer[]): Simulator {
  const settings = raftSystem.parseSettings(plan.settings);
  assert(settings.ok, 'a benchmark has valid settings');
  const workload = raftSystem.workload(plan.workload.mix, settings.value);
  assert(workload.ok, 'a benchmark has a valid workload');
  const { protocol, points } = raftSystem;
  const parsed = { workload: workload.value, settings: settings.value, journals: new Map() };
  const subject = { protocol, points, ...parsed };
  return new Simulator(plan, subject, new SeededChoices(plan.seed), watchers);
}
