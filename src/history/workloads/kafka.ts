/**
 * Judges append-only logs in the style of Kafka, as Maelstrom's workload of this name does. Clients send messages to
 * the log of a key, which assigns an offset to each. They poll messages with their offsets, and continue where their
 * last poll ended. An offset may have no message, and a message may be polled late. It may never be polled, if no later
 * message of its log is either.
 */
import { getOrAdd } from '../../base/maps.ts';
import type { RecordedOperation, Recording } from '../formats/recording.ts';
import { disorderIn, messageText, type Seen } from './kafka-order.ts';
import { type KafkaStep, kafkaSteps } from './kafka-steps.ts';
import { enumerated, type Finding, wasAnswered, type Workload, type WorkloadVerdict } from './workload.ts';

export const kafka: Workload = {
  operations: ['send', 'poll', 'assign', 'subscribe', 'crash'],
  hasSteps: true,
  judge: judgeKafka,
};

/** What all clients know about the log of one key. */
interface Log {
  readonly key: string;
  /** The number of times that each value may have been sent. */
  readonly attempts: Map<string, number>;
  readonly sent: Seen[];
  readonly polled: Seen[];
}

function judgeKafka({ operations }: Recording): WorkloadVerdict {
  const logs = new Map<string, Log>();
  const steps: (readonly KafkaStep[])[] = [];
  for (const [number, operation] of operations.entries()) {
    const read = kafkaSteps(operation);
    if (!read.ok) return { type: 'refused', problem: read.problem };
    steps.push(read.steps);
    for (const step of read.steps) note(logs, step, number, operation);
  }
  const all = [...logs.values()];
  const findings = all.flatMap((log) => [...conflictsIn(log), ...duplicatesIn(log), ...unsentIn(log), ...lostIn(log)]);
  findings.push(
    ...disorderIn(operations, steps, new Map(all.map(({ key, sent, polled }) => [key, [...sent, ...polled]]))),
  );
  if (findings.length === 0 && all.every(({ polled }) => polled.length === 0)) {
    return { type: 'unknown', reason: 'no message was polled' };
  }
  return { type: 'judged', findings };
}

function note(logs: Map<string, Log>, step: KafkaStep, number: number, operation: RecordedOperation): void {
  const { type, key, messages } = step;
  const log = getOrAdd(logs, key, () => ({ key, attempts: new Map(), sent: [], polled: [] }));
  for (const { offset, value } of messages) {
    if (type === 'send' && operation.result !== 'fail') log.attempts.set(value, (log.attempts.get(value) ?? 0) + 1);
    if (offset !== null && wasAnswered(operation)) {
      (type === 'send' ? log.sent : log.polled).push({ offset, value, number });
    }
  }
}

/** Finds offsets with different values. */
function conflictsIn({ key, sent, polled }: Log): readonly Finding[] {
  const firsts = new Map<number, Seen>();
  const findings = new Map<number, Finding>();
  for (const seen of [...sent, ...polled]) {
    const { offset, value, number } = seen;
    const first = getOrAdd(firsts, offset, () => seen);
    if (first.value === value || findings.has(offset)) continue;
    findings.set(offset, {
      name: 'inconsistent offset',
      operations: [first.number, number],
      text: `offset ${offset} of key ${key} has the value ${first.value} in one answer and ${value} in another`,
    });
  }
  return [...findings.values()];
}

/** Finds values at more offsets than the number of times that they were sent. */
function duplicatesIn({ key, attempts, sent, polled }: Log): readonly Finding[] {
  const places = new Map<string, Map<number, number>>();
  for (const { offset, value, number } of [...sent, ...polled]) {
    getOrAdd(
      getOrAdd(places, value, () => new Map<number, number>()),
      offset,
      () => number,
    );
  }
  return [...places]
    .filter(([value, offsets]) => offsets.size > Math.max(1, attempts.get(value) ?? 0))
    .map(([value, offsets]) => ({
      name: 'duplicate',
      operations: [...offsets.values()],
      text:
        `the value ${value} ` +
        `of key ${key} is at ${enumerated([...offsets.keys()].map(String), 'offset', 'offsets')}`,
    }));
}

function unsentIn({ key, attempts, polled }: Log): readonly Finding[] {
  const unsent = new Map<string, Seen>();
  for (const seen of polled) if (!attempts.has(seen.value)) getOrAdd(unsent, seen.value, () => seen);
  return [...unsent.values()].map(({ offset, value, number }) => ({
    name: 'unexpected',
    operations: [number],
    text: `a poll returned the value ${value} at offset ${offset} of key ${key}, which nobody sent`,
  }));
}

/** Finds acknowledged messages that nobody polled, although somebody polled a later one. */
function lostIn({ key, sent, polled }: Log): readonly Finding[] {
  const [first] = polled;
  if (first === undefined) return [];
  const last = polled.reduce((highest, seen) => (seen.offset > highest.offset ? seen : highest), first);
  const values = new Set(polled.map(({ value }) => value));
  const lost = sent.filter(({ offset, value }) => offset < last.offset && !values.has(value));
  if (lost.length === 0) return [];
  return [
    {
      name: 'lost write',
      operations: [...lost.slice(0, 5).map(({ number }) => number), last.number],
      text:
        `nobody polled ${enumerated(lost.map(messageText), 'the acknowledged value', 'acknowledged values')} ` +
        `of key ${key}, but offset ${last.offset} was polled`,
    },
  ];
}
