/**
 * Adds the body of a message to the digest of a run, so that two runs differ from the first message that differs.
 * Adapters in JavaScript can send any value, because all nodes are in one process.
 */
import { digestJson, hashText, type Sink } from '../../../base/digest.ts';

/** A body can refer to a whole node, or to itself. Only its first values count. */
const MOST_VALUES = 1000;

export function digestBody(body: unknown, sink: Sink): void {
  if (body instanceof Uint8Array) digestBytes(body, sink);
  else digestValue(body, sink, MOST_VALUES);
}

function digestBytes(bytes: Uint8Array, sink: Sink): void {
  for (let i = 0; i < bytes.length; i++) sink.word(bytes[i] ?? 0);
}

/**
 * Returns how many more values count. The names of members are left out, because nearly all messages of a type have the
 * same.
 */
function digestValue(value: unknown, sink: Sink, most: number): number {
  if (typeof value === 'string') sink.word(hashText(value));
  else if (typeof value === 'object' && value !== null) return digestMembers(value, sink, most - 1);
  // The text of a function says nothing about a run.
  else if (typeof value !== 'function') digestJson(value, sink);
  return most - 1;
}

function digestMembers(value: object, sink: Sink, most: number): number {
  if (value instanceof Uint8Array) {
    digestBytes(value, sink);
    return most;
  }
  const members: readonly unknown[] = Array.isArray(value)
    ? value
    : value instanceof Map || value instanceof Set
      ? [...value]
      : Object.values(value);
  sink.word(members.length);
  let left = most;
  for (let i = 0; i < members.length && left > 0; i++) left = digestValue(members[i], sink, left);
  return left;
}
