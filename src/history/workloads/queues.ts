/**
 * Judges queues whose order does not matter. In a `queue`, each dequeued value must have been enqueued. A
 * `total-queue` must also return every acknowledged value before the end of the test.
 */
import { at } from '../../base/assert.ts';
import { addTo } from '../../base/maps.ts';
import { dataText, itemsOf } from '../formats/data.ts';
import { historyProblem } from '../formats/history-problem.ts';
import type { Recording } from '../formats/recording.ts';
import {
  enumerated,
  enumeratedWith,
  type Finding,
  HAS,
  identity,
  numbersOf,
  WAS,
  wasAnswered,
  type Workload,
  type WorkloadVerdict,
} from './workload.ts';

export const queue: Workload = { operations: ['enqueue', 'dequeue'], judge: judgeQueue };
export const totalQueue: Workload = { operations: ['enqueue', 'dequeue', 'drain'], judge: judgeTotalQueue };

function judgeQueue({ operations, events }: Recording): WorkloadVerdict {
  const inside = new Map<string, number>();
  /** For each value, the operations that enqueued or dequeued it. */
  const past = new Map<string, number[]>();
  const findings: Finding[] = [];
  for (const event of events) {
    const number = event < 0 ? ~event : event;
    const { name, asked, returned, result } = at(operations, number);
    if (name === 'enqueue' && event >= 0 && result !== 'fail') {
      const value = identity(asked);
      inside.set(value, (inside.get(value) ?? 0) + 1);
      addTo(past, value, number);
    }
    // A dequeue that returned null found the queue empty.
    if (name !== 'dequeue' || event >= 0 || returned === null) continue;
    const value = identity(returned);
    const count = inside.get(value) ?? 0;
    const before = past.get(value);
    if (count > 0) inside.set(value, count - 1);
    else if (before !== undefined) {
      findings.push({
        name: 'duplicate',
        text: `${value} was dequeued more often than it was enqueued`,
        operations: [...before, number],
      });
    } else {
      findings.push({
        name: 'unexpected',
        text: `${value} was dequeued, but nobody had enqueued it`,
        operations: [number],
      });
    }
    before?.push(number);
  }
  return { type: 'judged', findings };
}

/** For each value, its operations. */
type Bag = Map<string, number[]>;

function judgeTotalQueue(recording: Recording): WorkloadVerdict {
  const { operations } = recording;
  const attempted: Bag = new Map();
  const acknowledged: Bag = new Map();
  const dequeued: Bag = new Map();
  for (const number of numbersOf(recording, 'enqueue')) {
    const operation = at(operations, number);
    addTo(attempted, identity(operation.asked), number);
    if (wasAnswered(operation)) addTo(acknowledged, identity(operation.asked), number);
  }
  for (const number of numbersOf(recording, 'dequeue', wasAnswered)) {
    const { returned } = at(operations, number);
    if (returned !== null) addTo(dequeued, identity(returned), number);
  }
  for (const number of numbersOf(recording, 'drain', wasAnswered)) {
    const { returned, answer } = at(operations, number);
    const items = returned === null ? [] : itemsOf(returned);
    if (items === null) {
      return {
        type: 'refused',
        problem: historyProblem(answer?.line ?? 0, 'a drain must return a list', dataText(returned ?? null)),
      };
    }
    for (const item of items) addTo(dequeued, identity(item), number);
  }
  const lost = surplus(acknowledged, dequeued);
  const unexpected = [...dequeued].filter(([value]) => !attempted.has(value));
  const repeated = surplus(dequeued, attempted).filter(([value]) => attempted.has(value));
  const remarks =
    repeated.length === 0
      ? []
      : [
          `${enumerated(
            repeated.map(([value]) => value),
            'the value',
            'values',
          )} came out more than once, which this model allows`,
        ];
  const isOpen = (name: string): readonly number[] =>
    numbersOf(recording, name, ({ result }) => result === 'info' || result === null);
  const findings = [
    ...finding('lost', lost, WAS, 'acknowledged and never came out'),
    ...finding('unexpected', unexpected, ['came', 'came'], 'out without having been enqueued'),
  ];
  // Operations without a result may have removed the values.
  if (
    unexpected.length === 0 &&
    lost.length > 0 &&
    (isOpen('drain').length > 0 || lost.length <= isOpen('dequeue').length)
  ) {
    return {
      type: 'unknown',
      reason: `${enumeratedWith(
        HAS,
        lost.map(([value]) => value),
        'the value',
        'values',
      )} not come out, but operations without a result may have taken ${lost.length === 1 ? 'it' : 'them'}`,
    };
  }
  return { type: 'judged', findings, remarks };
}

/** Returns the values that `bag` contains more often than `other`. */
function surplus(bag: Bag, other: Bag): readonly (readonly [string, readonly number[]])[] {
  return [...bag].filter(([value, numbers]) => numbers.length > (other.get(value)?.length ?? 0));
}

function finding(
  name: string,
  values: readonly (readonly [string, readonly number[]])[],
  verb: readonly [string, string],
  what: string,
): readonly Finding[] {
  if (values.length === 0) return [];
  const text = `${enumeratedWith(
    verb,
    values.map(([value]) => value),
    'the value',
    'values',
  )} ${what}`;
  return [{ name, text, operations: values.slice(0, 5).flatMap(([, numbers]) => numbers.slice(0, 1)) }];
}
