/**
 * Runs without checkers. The checkers tell the world which nodes are members and when the cluster has recovered, so the
 * run would be different without them. A run with checkers therefore records their answers, and a run without them
 * repeats these.
 */
import type { Observer } from '../../src/kernel/observer.ts';
import type { NodeId } from '../../src/protocol.ts';
import type { System } from '../../src/system-interface/system.ts';

/** Plain JSON. Older versions do not ask all of these questions. */
export interface Answers {
  readonly decisions: boolean[];
  readonly members: (readonly NodeId[])[];
}

export function recording(system: System, { decisions, members }: Answers): System {
  return {
    ...system,
    inspect(settings, moment) {
      const inspection = system.inspect(settings, moment);
      const { observer } = inspection;
      const original = Object.assign({}, observer);
      // V8 expects a function that is assigned to a property to live long. It would keep the whole run alive.
      Object.assign(observer, {
        settled: () => noted(decisions, original.settled?.() ?? true),
        mayProbe: () => noted(decisions, original.mayProbe?.() ?? true),
        members: () => noted(members, original.members?.() ?? []),
      });
      return inspection;
    },
  };
}

export function repeating(system: System, { decisions, members }: Answers): System {
  return {
    ...system,
    inspect() {
      const decide = oneByOne(decisions);
      const observer: Observer = { settled: decide, mayProbe: decide, members: oneByOne(members) };
      return { observer, violations: [], unknowns: [], goals: () => ({}) };
    },
  };
}

function noted<T>(answers: T[], answer: T): T {
  answers.push(answer);
  return answer;
}

function oneByOne<T>(answers: readonly T[]): () => T {
  let next = 0;
  return () => {
    const answer = answers[next++];
    if (answer === undefined) throw new Error('a run without checkers asks more questions than the one with them');
    return answer;
  };
}
