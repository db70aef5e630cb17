/** The interface of the services that the nodes of a Maelstrom test can call, and the form of their answers. */
import { type ErrorName, ERRORS } from '../errors.ts';
import type { JsonObject } from '../vocabulary.ts';

/** Handles one request after another. All of its choices come from `random`, which returns integers in [0, 2^32). */
export interface Service {
  /** `body` is that of a request. The caller adds `in_reply_to` to the answer. */
  handle(client: string, body: JsonObject, random: () => number): JsonObject;
  /** Whether the last answer would be different if all earlier requests had been visible. */
  readonly isOutdated?: boolean;
}

export function errorBody(name: ErrorName, text: string): JsonObject {
  return { type: 'error', code: ERRORS[name].code, text };
}

/** Answers a request of a type that a service does not have. */
export function unknownRequest(service: string, { type }: JsonObject, known: readonly string[]): JsonObject {
  if (typeof type !== 'string') return errorBody('malformed-request', 'the body of a request needs a type');
  return errorBody('not-supported', `${service} has no request ${type}, only ${known.join(', ')}`);
}
