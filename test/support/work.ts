// Counts what the simulator does for each event of a run. These numbers do not depend on the machine.

import { Digest } from '../../src/base/digest.ts';
import { EventQueue } from '../../src/base/event-queue.ts';
import { Stream } from '../../src/base/random.ts';
import { FactStream } from '../../src/facts/fact-stream.ts';
import { Facts } from '../../src/facts/facts.ts';
import type { Observer } from '../../src/kernel/observer.ts';
import type { Effect } from '../../src/protocol.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

const counts = {
  'queue entries': 0,
  'steps of nodes': 0,
  'effects': 0,
  'messages': 0,
  'random draws': 0,
  'digest words': 0,
  'facts': 0,
  'listener calls': 0,
};
type Work = typeof counts;
type Call = (...values: readonly unknown[]) => unknown;

const observer: Observer = {
  stepped: (_node, _event, effects) => {
    counts['steps of nodes']++;
    counts.effects += lengthWithThen(effects);
  },
  sent: () => {
    counts.messages++;
  },
};

/** Returns averages over all events of these runs. */
export function workPerEvent(cases: readonly Case[]): Work {
  for (const name of namesOf(counts)) counts[name] = 0;
  const restore = [
    replaced(EventQueue.prototype, 'push', counting('queue entries')),
    replaced(Stream.prototype, 'word', counting('random draws')),
    replaced(Digest.prototype, 'word', counting('digest words')),
    replaced(FactStream.prototype, 'connect', countingFacts),
  ];
  let events = 0;
  try {
    for (const testCase of cases) events += run(testCase, raftSystem, [() => observer]).events;
  } finally {
    for (const undo of restore) undo();
  }
  const averages = { ...counts };
  for (const name of namesOf(counts)) averages[name] /= events;
  return averages;
}

function namesOf(work: Work): readonly (keyof Work)[] {
  return Object.keys(work) as (keyof Work)[];
}

function lengthWithThen(effects: readonly Effect[]): number {
  return effects.reduce((sum, effect) => sum + 1 + (effect.type === 'persist' ? lengthWithThen(effect.then) : 0), 0);
}

/** Replaces a method by what `wrap` makes of it. Returns a function that restores it. */
function replaced(owner: object, method: string, wrap: (original: Call) => Call): () => void {
  const original = Reflect.get(owner, method) as Call;
  Reflect.set(owner, method, wrap(original));
  return () => {
    Reflect.set(owner, method, original);
  };
}

function counting(name: keyof Work): (original: Call) => Call {
  return (original) =>
    function counted(this: unknown, ...values) {
      counts[name]++;
      return original.call(this, ...values);
    };
}

/** Counts each fact that has listeners, and each call of a listener. */
function countingFacts(connect: Call): Call {
  return function connectCounted(this: unknown, given, owners) {
    const listeners = given as readonly object[];
    const teller = connect.call(this, listeners, owners) as object;
    for (const fact of Object.keys(new Facts())) {
      const audience = listeners.filter((listener) => fact in listener);
      for (const listener of audience) replaced(listener, fact, counting('listener calls'));
      if (audience.length > 0) replaced(teller, fact, counting('facts'));
    }
    return teller;
  };
}
