/** The requests that all key-value services have in common: `read`, `write` and `cas` (compare-and-set). */
import { canonicalJson } from '../../../base/canonical-json.ts';
import { isEqual } from '../../../base/equal.ts';
import type { Json } from '../../../kernel/plan-parts.ts';
import type { JsonObject } from '../vocabulary.ts';
import { errorBody, unknownRequest } from './service.ts';

const NEEDED: ReadonlyMap<string, readonly string[]> = new Map([
  ['read', ['key']],
  ['write', ['key', 'value']],
  ['cas', ['key', 'to']],
]);

/** Returns the error for a request that no key-value service can execute, or null. */
export function kvMistake(service: string, body: JsonObject): JsonObject | null {
  const type = typeof body['type'] === 'string' ? body['type'] : '';
  const needed = NEEDED.get(type);
  if (needed === undefined) return unknownRequest(service, body, ['read', 'write', 'cas']);
  const missing = needed.find((name) => body[name] === undefined);
  return missing === undefined ? null : errorBody('malformed-request', `a ${type} needs the member ${missing}`);
}

/** Returns the same text for keys that are equal as JSON. */
export function keyOf(body: JsonObject): string {
  return canonicalJson(body['key']);
}

export interface KvResult {
  readonly answer: JsonObject;
  /** The value that the key gets. Undefined if the request changes nothing. */
  readonly written?: Json | undefined;
}

/** Executes a request without mistakes. `current` is the value of its key, or undefined if the key does not exist. */
export function execute(body: JsonObject, current: Json | undefined): KvResult {
  const { type, key = null, value = null, from = null, to = null } = body;
  if (type === 'write') return { answer: { type: 'write_ok' }, written: changed(current, value) };
  const canCreate = type === 'cas' && body['create_if_not_exists'] === true;
  if (current === undefined && !canCreate) {
    return { answer: errorBody('key-does-not-exist', `key ${JSON.stringify(key)} does not exist`) };
  }
  if (type === 'read') return { answer: { type: 'read_ok', value: current ?? null } };
  if (current !== undefined && !isEqual(current, from)) {
    return {
      answer: errorBody('precondition-failed', `expected ${JSON.stringify(from)}, but had ${JSON.stringify(current)}`),
    };
  }
  return { answer: { type: 'cas_ok' }, written: changed(current, to) };
}

function changed(current: Json | undefined, next: Json): Json | undefined {
  return current !== undefined && isEqual(current, next) ? undefined : next;
}
