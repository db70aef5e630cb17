/**
 * JSON in which large integers keep all of their digits, because programs use them as unique ids. They become strings
 * that start with `\u0000#`.
 */
import type { Json } from '../../../kernel/plan-parts.ts';

/** Strings, so that digits in them are left alone, or integers that may be too large for a number. */
const TOKENS = /"(?:[^"\\]|\\.)*"|(?<![\d.eE+-])-?\d{16,}(?![\d.eE])/g;
const MARKED = /"\\u0000#(-?\d+)"/g;

/** Throws a `SyntaxError` if the text is no JSON. */
export function parseExactJson(text: string): Json {
  const exact = /\d{16}/.test(text)
    ? text.replace(TOKENS, (token) => (isUnsafe(token) ? `"\\u0000#${token}"` : token))
    : text;
  const value: unknown = JSON.parse(exact);
  return isJson(value) ? value : null;
}

/** `JSON.parse` returns nothing else. */
function isJson(value: unknown): value is Json {
  return value !== undefined;
}

export function exactJsonText(value: Json): string {
  const text = JSON.stringify(value);
  return text.includes('\\u0000#') ? text.replace(MARKED, '$1') : text;
}

function isUnsafe(token: string): boolean {
  return !token.startsWith('"') && !Number.isSafeInteger(Number(token));
}
