/**
 * A key-value store that loses writes. It has several copies, and each request uses any of them. The copies exchange
 * their values from time to time, and keep the one with the higher timestamp.
 */
import { at } from '../../../base/assert.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import type { JsonObject } from '../vocabulary.ts';
import { execute, keyOf, kvMistake } from './kv-request.ts';
import type { Service } from './service.ts';

const copiesCount = 5;

interface Stamped {
  readonly value: Json;
  /** A Lamport timestamp. If two are equal, the one of the higher copy wins. */
  readonly time: number;
  readonly copy: number;
}

interface Copy {
  time: number;
  readonly values: Map<string, Stamped>;
}

export class LwwKv implements Service {
  private readonly copies = Array.from({ length: copiesCount }, (): Copy => ({ time: 0, values: new Map() }));

  handle(_client: string, body: JsonObject, random: () => number): JsonObject {
    const mistake = kvMistake('lww-kv', body);
    if (mistake !== null) return mistake;
    merge(at(this.copies, random() % copiesCount), at(this.copies, random() % copiesCount));
    const number = random() % copiesCount;
    const copy = at(this.copies, number);
    const key = keyOf(body);
    const { answer, written } = execute(body, copy.values.get(key)?.value);
    if (written !== undefined) {
      copy.time += 1;
      copy.values.set(key, { value: written, time: copy.time, copy: number });
    }
    return answer;
  }
}

function merge(target: Copy, source: Copy): void {
  target.time = Math.max(target.time, source.time);
  for (const [key, theirs] of source.values) {
    const ours = target.values.get(key);
    if (ours === undefined || isLater(theirs, ours)) target.values.set(key, theirs);
  }
}

function isLater(one: Stamped, other: Stamped): boolean {
  return one.time > other.time || (one.time === other.time && one.copy > other.copy);
}
