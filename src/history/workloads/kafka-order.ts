/**
 * Checks the order in which each client of a log sends and polls messages. Offsets must increase, and no known message
 * may be missing between two that a client polls in succession.
 */
import { at, present } from '../../base/assert.ts';
import { getOrAdd } from '../../base/maps.ts';
import type { RecordedOperation } from '../formats/recording.ts';
import type { KafkaStep } from './kafka-steps.ts';
import { enumerated, type Finding, wasAnswered } from './workload.ts';

/** A message at an offset, and the index of the operation that returned it. */
export interface Seen {
  readonly offset: number;
  readonly value: string;
  readonly number: number;
}

/** What a client expects of its next operations. */
interface Client {
  /** The last message that it sent to each key, and the last one that it polled. */
  readonly send: Map<string, Seen>;
  readonly poll: Map<string, Seen>;
  /** If a client subscribes, other clients can take over its keys between two polls. */
  readonly hasSubscribed: boolean;
}

/** `known` has all messages of each key whose offsets are known. */
export function disorderIn(
  operations: readonly RecordedOperation[],
  steps: readonly (readonly KafkaStep[])[],
  known: ReadonlyMap<string, readonly Seen[]>,
): readonly Finding[] {
  const orders = new Map([...known].map(([key, messages]) => [key, new Order(messages)]));
  const clients = new Map<number, Client>();
  const findings: Finding[] = [];
  for (const [number, operation] of operations.entries()) {
    const { process, name } = operation;
    if (name !== 'send' && name !== 'poll') clients.set(process, newClient(name === 'subscribe'));
    if (!wasAnswered(operation)) continue;
    const client = getOrAdd(clients, process, () => newClient(false));
    for (const { type, key, messages } of at(steps, number)) {
      const order = present(orders.get(key), 'each key has an order');
      for (const { offset, value } of messages) {
        if (offset === null) continue;
        const next = { offset, value, number };
        const last = client[type].get(key);
        client[type].set(key, next);
        if (last === undefined || (type === 'poll' && client.hasSubscribed && last.number !== number)) continue;
        const finding = disorder(type, key, last, next, order);
        if (finding !== null) findings.push(finding);
      }
    }
  }
  return findings;
}

function newClient(hasSubscribed: boolean): Client {
  return { send: new Map(), poll: new Map(), hasSubscribed };
}

function disorder(type: KafkaStep['type'], key: string, last: Seen, next: Seen, order: Order): Finding | null {
  const operations = [...new Set([last.number, next.number])];
  const who =
    operations.length === 1 ? `one ${type} of key ${key}` : `successive ${type}s of one client for key ${key}`;
  const returned = `${who} returned ${messageText(last)} and then ${messageText(next)}`;
  if (next.offset <= last.offset) return { name: `nonmonotonic ${type}`, text: returned, operations };
  const skipped = type === 'poll' ? order.between(last.offset, next.offset) : [];
  if (skipped.length === 0) return null;
  const missing = enumerated(skipped.map(messageText), 'the value', 'values');
  return {
    name: 'poll skip',
    text: `${returned}, without ${missing}`,
    operations: [...operations, at(skipped, 0).number],
  };
}

export function messageText({ offset, value }: Pick<Seen, 'offset' | 'value'>): string {
  return `${value} (offset ${offset})`;
}

/** The known messages of a log by their offsets. */
class Order {
  private readonly messages: readonly Seen[];
  private readonly places = new Map<number, number>();

  constructor(messages: readonly Seen[]) {
    const firsts = new Map<number, Seen>();
    for (const message of messages) getOrAdd(firsts, message.offset, () => message);
    this.messages = [...firsts.values()].sort((a, b) => a.offset - b.offset);
    for (const [place, { offset }] of this.messages.entries()) this.places.set(offset, place);
  }

  /** Both offsets must be known. */
  between(from: number, to: number): readonly Seen[] {
    return this.messages.slice((this.places.get(from) ?? 0) + 1, this.places.get(to));
  }
}
