/**
 * Writes TypeScript: literals, calls and comments in the style of `scenarios/`. The texts of a case may come from
 * an untrusted source, and users will run the generated code. So every text must pass through `quoted` or
 * `comment`, which escape everything that could end the literal or the comment.
 */
import { breakLines } from '../terminal/wrap.ts';

const WIDTH = 110;
/** The maximum length of a sentence in a comment. */
const LONGEST = 300;

/** Returns a string literal in single quotes. */
export function quoted(text: string): string {
  const body = JSON.stringify(text)
    .slice(1, -1)
    .replaceAll(/\\./g, (pair) => (pair === '\\"' ? '"' : pair))
    .replaceAll("'", "\\'")
    .replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, escaped);
  return `'${body}'`;
}

/**
 * Returns a string literal. If it is too long for its line, it is split into several lines. `before` is the number
 * of characters between the indentation and the literal.
 */
export function quotedLines(text: string, indent: string, before: number): string {
  const whole = quoted(text);
  if (indent.length + before + whole.length < WIDTH) return whole;
  const lines = breakLines(text, WIDTH - indent.length - before - 6);
  const pieces = lines.map((line, i) => quoted(i < lines.length - 1 ? `${line} ` : line));
  return pieces.join(`\n${indent}  + `);
}

/** Returns a number literal. Numbers from 10,000 get separators, as in `12_000`. */
export function numeral(value: number): string {
  const text = String(value);
  if (Math.abs(value) < 10_000 || !/^-?\d+(\.\d+)?$/.test(text)) return text;
  const [whole = '', rest] = text.split('.');
  return whole.replaceAll(/(?<=\d)(?=(?:\d{3})+$)/g, '_') + (rest === undefined ? '' : `.${rest}`);
}

/** Converts microseconds to milliseconds, which scripts use, and returns them as a literal. */
export function inMs(us: number): string {
  return numeral(us / 1000);
}

/** Code in place of a value. `literal` writes it unchanged. */
export class Code {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** An element of a list or a member of an object with a comment, which is written above it. */
export class Remarked {
  readonly remark: string;
  readonly value: unknown;

  constructor(remark: string, value: unknown) {
    this.remark = remark;
    this.value = value;
  }
}

/**
 * Returns plain data as a literal, on one line if it fits. `before` is the number of characters between the
 * indentation and the literal.
 */
export function literal(value: unknown, indent: string, before = 0): string {
  const flat = flatLiteral(value);
  if (flat !== null && indent.length + before + flat.length <= WIDTH) return flat;
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    const elements: readonly unknown[] = value;
    const lines = elements.map((element) => remarked(element, inner, (bare) => literal(bare, inner, 1)));
    return `[\n${lines.join('')}${indent}]`;
  }
  if (typeof value === 'object' && value !== null && !(value instanceof Code)) {
    const lines = membersOf(value).map(([key, member]) =>
      remarked(member, inner, (bare) => `${keyOf(key)}: ${literal(bare, inner, keyOf(key).length + 3)}`),
    );
    return `{\n${lines.join('')}${indent}}`;
  }
  return flat ?? 'undefined';
}

/** Returns a function call, on one line if it fits. */
export function call(callee: string, values: readonly unknown[], indent: string): string {
  const flat = values.map(flatLiteral);
  const line = `${callee}(${flat.map(String).join(', ')})`;
  if (!flat.includes(null) && indent.length + line.length < WIDTH) return line;
  const texts = values.map((value) => literal(value, indent, callee.length + 4));
  return `${callee}(${texts.join(', ')})`;
}

/** Returns a text as lines of a `//` comment. */
export function comment(text: string, indent: string): readonly string[] {
  return breakLines(tame(text), WIDTH - indent.length - 3).map((line) => `${indent}// ${line}`);
}

/** Returns paragraphs as the comment at the start of a file. */
export function header(paragraphs: readonly string[]): readonly string[] {
  const lines = paragraphs.map((paragraph) => breakLines(tame(paragraph), WIDTH - 3).map((line) => ` * ${line}`));
  return ['/**', ...lines.flatMap((part, i) => (i === 0 ? part : [' *', ...part])), ' */'];
}

/** Makes a text safe for a comment: without line breaks, control characters and the end of a comment. */
export function tame(text: string): string {
  return text
    .replaceAll(/[\s\p{Cc}\p{Cf}]+/gu, ' ')
    .replaceAll('*/', '* /')
    .trim();
}

/** Cuts off a text that is longer than `LONGEST`. */
export function shortened(text: string): string {
  return text.length <= LONGEST ? text : `${text.slice(0, LONGEST)} …`;
}

/** Turns the first letter into a capital, for the start of a sentence. */
export function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns a literal on one line, or null if a comment inside it needs a line of its own. */
export function flatLiteral(value: unknown): string | null {
  if (value instanceof Code) return value.text;
  if (value instanceof Remarked) return null;
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'number') return numeral(value);
  if (Array.isArray(value)) {
    const elements = value.map(flatLiteral);
    return elements.includes(null) ? null : `[${elements.join(', ')}]`;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  const members = membersOf(value).map(([key, member]) => [keyOf(key), flatLiteral(member)] as const);
  if (members.some(([, text]) => text === null)) return null;
  return members.length === 0 ? '{}' : `{ ${members.map(([key, text]) => `${key}: ${String(text)}`).join(', ')} }`;
}

function remarked(value: unknown, indent: string, write: (bare: unknown) => string): string {
  if (!(value instanceof Remarked)) return `${indent}${write(value)},\n`;
  const remark = comment(value.remark, indent)
    .map((line) => `${line}\n`)
    .join('');
  return `${remark}${indent}${write(value.value)},\n`;
}

/** As in JSON, members that are undefined are omitted. */
function membersOf(value: object): readonly (readonly [key: string, member: unknown])[] {
  return Object.entries(value).filter(([, member]) => member !== undefined);
}

function keyOf(key: string): string {
  // `{ __proto__: value }` would set the prototype instead of a member.
  if (key === '__proto__') return "['__proto__']";
  return /^(?:[A-Za-z_]\w*|0|[1-9]\d{0,8})$/.test(key) ? key : quoted(key);
}

/** Returns the escape sequence of each code unit. */
function escaped(character: string): string {
  return character
    .split('')
    .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .join('');
}
