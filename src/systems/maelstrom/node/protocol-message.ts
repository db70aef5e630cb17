/** Reads the lines that programs print: messages as in Maelstrom's protocol. */
import type { Json } from '../../../kernel/plan-parts.ts';
import type { JsonObject } from '../vocabulary.ts';
import { exactJsonText, parseExactJson } from './exact-json.ts';
import { type Mistake, quoted } from './mistake.ts';

export interface ProtocolMessage {
  readonly src: string;
  readonly dest: string;
  readonly body: JsonObject;
}

const FORM = 'a message looks like {"src": "n1", "dest": "n2", "body": {"type": "..."}}';

export function readMessage(line: string): ProtocolMessage | Mistake {
  let parsed: Json;
  try {
    parsed = parseExactJson(line);
  } catch {
    return {
      clause: 'not-json',
      text:
        `printed a line that is not JSON: ${quoted(line)}. Only messages go to standard output; ` +
        'print notes to standard error',
    };
  }
  const wrong = (what: string): Mistake => ({
    clause: 'malformed-message',
    text: `printed a message ${what}: ${quoted(line)}; ${FORM}`,
  });
  if (!isObject(parsed)) return wrong('that is no JSON object');
  const { src, dest, body } = parsed;
  if (typeof src !== 'string') return wrong('without its source (src), which is the name of the node');
  if (typeof dest !== 'string') return wrong('without its destination (dest)');
  if (body === undefined || !isObject(body)) return wrong('without a body');
  return { src, dest, body };
}

/** Returns a line for the standard input of a node. */
export function lineOf(id: number, src: string, dest: string, body: JsonObject): string {
  return exactJsonText({ id, src, dest, body });
}

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns the type of a message; empty if it has none. */
export function typeIn({ type }: JsonObject): string {
  return typeof type === 'string' ? type : '';
}
