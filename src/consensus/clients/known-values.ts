/**
 * What a client knows about the values of keys, from what it has read and written. It expects these values when
 * it compares and sets.
 */
import { isPlain } from '../../base/equal.ts';
import type { Answer } from '../../protocol.ts';
import type { Operation } from '../log/command.ts';
import type { Value } from '../log/value.ts';

/** How many different values of a key a client remembers. */
const REMEMBERED = 4;

export class KnownValues {
  /** By key, the latest last. Null: the key did not exist. */
  private readonly values = new Map<string, (Value | null)[]>();

  /** The latest known value, or an earlier one if there is any. Null: the client knows none. */
  of(key: string, which: 'latest' | 'earlier'): Value | null {
    const known = this.values.get(key) ?? [];
    return (which === 'latest' ? known.at(-1) : known[0]) ?? null;
  }

  /** Learns from an answer. */
  learn(operation: Operation, answer: Answer): void {
    if (answer.type !== 'ok') return;
    const { key } = operation;
    const result = isPlain(answer.result) ? answer.result['value'] : undefined;
    switch (operation.type) {
      case 'get':
        if (isValue(result)) this.remember(key, result);
        return;
      case 'put':
        this.remember(key, operation.value);
        return;
      case 'delete':
        this.remember(key, null);
        return;
      // If nobody else has written since, this is the value now.
      case 'append':
        this.remember(key, `${this.of(key, 'latest') ?? ''}${operation.value}`);
        return;
      case 'compareAndSet':
        if (result === true) this.remember(key, operation.value);
    }
  }

  private remember(key: string, value: Value | null): void {
    const known = this.values.get(key);
    if (known === undefined) {
      this.values.set(key, [value]);
      return;
    }
    if (known.at(-1) === value) return;
    const place = known.indexOf(value);
    if (place >= 0) known.splice(place, 1);
    else if (known.length === REMEMBERED) known.shift();
    known.push(value);
  }
}

function isValue(value: unknown): value is Value | null {
  return value === null || typeof value === 'string' || typeof value === 'number';
}
