/**
 * Runs a case without checkers, to measure their cost, and counts messages and queued events.
 */
import { assert, at } from '../../src/base/assert.ts';
import { drive } from '../../src/kernel/drive.ts';
import type { Moment, Observer } from '../../src/kernel/observer.ts';
import { SeededChoices } from '../../src/kernel/seeded-choices.ts';
import { Simulator } from '../../src/kernel/simulator.ts';
import type { NodeId } from '../../src/protocol.ts';
import type { Case } from '../../src/run/case-type.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

/**
 * Returns a function that runs a case without checkers, goals or traces, and returns the number of events. The checkers tell the
 * world which nodes are members and when the cluster has recovered, so another run would result without them. This runs the case
 * once with them, and the function repeats their answers.
 */
export function withoutCheckers(testCase: Case): () => number {
  const decisions: boolean[] = [];
  const members: (readonly NodeId[])[] = [];
  const { digest } = run(testCase, {
    ...raftSystem,
    inspect(settings, moment) {
      const inspection = raftSystem.inspect(settings, moment);
      const { observer } = inspection;
      const asked = {
        settled: () => noted(decisions, observer.settled?.() ?? true),
        mayProbe: () => noted(decisions, observer.mayProbe?.() ?? true),
        members: () => noted(members, observer.members?.() ?? testCase.plan.nodes),
      };
      return { ...inspection, observer: Object.assign({}, observer, asked) };
    },
  });
  return () => {
    const decide = repeating(decisions);
    const simulator = simulatorOf(testCase, () => [{ settled: decide, mayProbe: decide, members: repeating(members) }]);
    drive(simulator, raftSystem.protocol, Infinity, () => false);
    assert(simulator.digest() === digest, 'a run is the same without checkers', testCase.plan.seed);
    return simulator.moment.event;
  };
}

function noted<T>(answers: T[], answer: T): T {
  answers.push(answer);
  return answer;
}

function repeating<T>(answers: readonly T[]): () => T {
  let next = 0;
  return () => at(answers, next++);
}

/** Returns the number of messages that a case sends, and the average length of its event queue. */
export function countCase(testCase: Case): { readonly messages: number; readonly meanDepth: number } {
  let messages = 0;
  const simulator = simulatorOf(testCase, () => [{ sent: () => { messages++; } }]);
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
