/**
 * Reads EDN (github.com/edn-format/edn), the data notation of Clojure. It reads one form at a time, so that a
 * large file does not have to fit into memory as a tree. Regular expressions and objects, which Clojure
 * prints but EDN does not define, are kept as text.
 */
import { type Data, type DataMap, type Name, nameOf } from './data.ts';
import {
  BACKSLASH,
  CLOSE_LIST,
  CLOSE_MAP,
  CLOSE_VECTOR,
  HASH,
  isBlank,
  isDelimiter,
  isDigit,
  OPEN_LIST,
  OPEN_MAP,
  OPEN_VECTOR,
  QUOTE,
  SEMICOLON,
} from './edn-characters.ts';

export interface EdnProblem {
  readonly message: string;
  /** The text that could not be read, or null if the text ended too early. */
  readonly found: string | null;
  /** The position in the text, in characters. */
  readonly at: number;
}

/** More than any recorded value needs, and far less than the stack allows. */
const DEEPEST = 500;
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['t', '\t'],
  ['r', '\r'],
  ['n', '\n'],
  ['b', '\b'],
  ['f', '\f'],
  ['\\', '\\'],
  ['"', '"'],
]);
const INTEGER = /^[+-]?(?:0|[1-9]\d*)N?$/;
const FRACTION = /^[+-]?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d+)?M?$/;
/** A ratio, or an integer that is not decimal. */
const ODD_NUMBER = /^[+-]?(?:\d+\/\d+|0[xX][\da-fA-F]+|0[0-7]+|\d+[rR][\da-zA-Z]+)N?$/;

/**
 * Equal names are a single object. Most maps of a history have the same keys in the same order, so each name
 * remembers the one that is likely to follow.
 */
interface KnownName {
  readonly name: Name;
  /** The name that followed this one last time. */
  next: KnownName | null;
}

export class EdnReader {
  /** The first problem. Nothing is read after it. */
  problem: EdnProblem | null = null;
  /** The position from which the next form is read. */
  at: number;
  private end: number;
  private readonly text: string;
  private depth = 0;
  private readonly names = new Map<string, KnownName>();
  private last: KnownName = { name: nameOf(''), next: null };
  /** The items of all lists and maps that are currently being read. */
  private readonly stack: Data[] = [];
  private top = 0;

  constructor(text: string, start = 0, end = text.length) {
    this.text = text;
    this.at = start;
    this.end = end;
  }

  /** Continues with another part of the text. */
  moveTo(start: number, end: number): void {
    this.at = start;
    this.end = end;
  }

  /** Skips everything between two forms. Returns the code of the next character, or 0 at the end. */
  peek(): number {
    for (;;) {
      const code = this.text.charCodeAt(this.at);
      if (this.at >= this.end) return 0;
      if (isBlank(code)) this.at += 1;
      else if (code === SEMICOLON) this.skipComment();
      else if (code === HASH && this.text.charCodeAt(this.at + 1) === 95) this.discard();
      else return code;
    }
  }

  /** Enters a vector or a list. Returns false if none begins here. */
  enterList(): boolean {
    const code = this.peek();
    return (code === OPEN_VECTOR || code === OPEN_LIST) && this.step();
  }

  /** Leaves a vector or a list. Returns false if it does not end here. */
  leaveList(): boolean {
    const code = this.peek();
    return (code === CLOSE_VECTOR || code === CLOSE_LIST) && this.step();
  }

  /** Enters a map, and skips a record tag before it. Returns false if none begins here. */
  enterMap(): boolean {
    const start = this.at;
    if (this.peek() === HASH) this.token();
    if (this.peek() === OPEN_MAP) return this.step();
    this.at = start;
    return false;
  }

  /** Leaves a map. Returns false if it does not end here. */
  leaveMap(): boolean {
    return this.peek() === CLOSE_MAP && this.step();
  }

  private step(): true {
    this.at += 1;
    return true;
  }

  /** Returns the next form. If there is none, this is a problem. */
  read(): Data {
    const code = this.peek();
    switch (code) {
      case 0:
        return this.refuseEnd();
      case QUOTE:
        return this.string();
      case OPEN_VECTOR:
        return this.items(CLOSE_VECTOR);
      case OPEN_LIST:
        return this.items(CLOSE_LIST);
      case OPEN_MAP:
        return this.map();
      case HASH:
        return this.dispatched();
      case BACKSLASH:
        return this.character();
      case CLOSE_LIST:
      case CLOSE_VECTOR:
      case CLOSE_MAP:
        return this.refuse('this is not valid EDN', this.rest());
      default:
        return this.atom();
    }
  }

  /** Records a problem if it is the first one, and stops reading. */
  refuse(message: string, found: string | null, at = this.at): null {
    this.problem ??= { message, found, at };
    this.at = this.end;
    return null;
  }

  private refuseEnd(): null {
    const end = this.text.slice(0, this.end).trimEnd().length;
    return this.refuse('a bracket or a string is not closed', 'the end of the text', Math.max(0, end - 1));
  }

  private rest(): string {
    const end = this.text.indexOf('\n', this.at);
    return this.text.slice(this.at, Math.min(end === -1 ? this.end : end, this.end, this.at + 1000));
  }

  private skipComment(): void {
    const end = this.text.indexOf('\n', this.at);
    this.at = end === -1 ? this.end : Math.min(end, this.end);
  }

  private discard(): void {
    this.at += 2;
    if (!this.isTooDeep()) this.read();
    this.depth -= 1;
  }

  /** Enters one more level. Returns true if it exceeds the limit. */
  private isTooDeep(): boolean {
    this.depth += 1;
    if (this.depth > DEEPEST) this.refuse(`this is nested too deeply (more than ${DEEPEST} levels)`, this.rest());
    return this.depth > DEEPEST;
  }

  /**
   * Reads the items of a list, a set or a map. The result is a copy of the exact size, which saves memory if
   * there are millions of lists.
   */
  private items(close: number): Data[] {
    const start = this.top;
    if (this.isTooDeep()) return [];
    this.at += 1;
    for (let code = this.peek(); code !== close; code = this.peek()) {
      const item = this.read();
      if (this.problem !== null) return [];
      this.stack[this.top] = item;
      this.top += 1;
    }
    this.at += 1;
    this.depth -= 1;
    const items = this.stack.slice(start, this.top);
    this.top = start;
    return items;
  }

  private map(): DataMap {
    const start = this.at;
    const entries = this.items(CLOSE_MAP);
    if (entries.length % 2 === 1) {
      this.refuse('a map must have a value for each key', this.text.slice(start, this.at), start);
    }
    return { type: 'map', entries };
  }

  /**
   * Reads a form that begins with `#`: a set, or a tag with its value. A tag before a map only names the type
   * of a record, so it is ignored.
   */
  private dispatched(): Data {
    const start = this.at;
    const next = this.text.charCodeAt(start + 1);
    if (next === OPEN_MAP) {
      this.at += 1;
      return { type: 'set', items: this.items(CLOSE_MAP) };
    }
    if (next === QUOTE) {
      this.at += 1;
      this.string(true);
      return this.name(this.text.slice(start, this.at));
    }
    const tag = this.token();
    if (tag === '#' || tag.startsWith('##') || tag.startsWith("#'")) return this.name(tag);
    const form = this.read();
    const isRecord = typeof form === 'object' && form !== null && 'type' in form && form.type === 'map';
    return isRecord ? form : this.name(this.text.slice(start, this.at));
  }

  private character(): Name {
    const start = this.at;
    this.at += 2;
    this.token();
    return this.name(this.text.slice(start, this.at));
  }

  private atom(): Data {
    const start = this.at;
    const code = this.text.charCodeAt(start);
    if (isDigit(code)) {
      const quick = this.shortInteger();
      if (quick !== null) return quick;
    }
    const { next } = this.last;
    if (next !== null && this.skips(next.name.text)) {
      this.last = next;
      return next.name;
    }
    const token = this.token();
    const isNumber = isDigit(code) || ((code === 43 || code === 45) && isDigit(token.charCodeAt(1)));
    if (isNumber) return this.number(token, start);
    if (token === 'nil') return null;
    if (token === 'true') return true;
    if (token === 'false') return false;
    return this.name(token);
  }

  /** If this word comes next, skips it and returns true. */
  private skips(word: string): boolean {
    const { text, at } = this;
    const end = at + word.length;
    if (end > this.end || (end < this.end && !isDelimiter(text.charCodeAt(end)))) return false;
    for (let i = 1; i < word.length; i++) if (text.charCodeAt(at + i) !== word.charCodeAt(i)) return false;
    if (text.charCodeAt(at) !== word.charCodeAt(0)) return false;
    this.at = end;
    return true;
  }

  /**
   * Reads a positive integer of at most 15 digits without creating a string. Returns null if something else
   * comes next.
   */
  private shortInteger(): number | null {
    const { text, end, at } = this;
    const first = text.charCodeAt(at);
    let value = first - 48;
    let place = at + 1;
    let code = text.charCodeAt(place);
    for (; code >= 48 && code <= 57; code = text.charCodeAt(place)) {
      value = value * 10 + (code - 48);
      place += 1;
    }
    const length = place - at;
    if (length > 15 || (length > 1 && first === 48) || place > end || (place < end && !isDelimiter(code))) return null;
    this.at = place;
    return value;
  }

  private number(token: string, start: number): Data {
    if (INTEGER.test(token)) {
      const digits = token.replace('N', '').replace('+', '');
      const value = Number(digits);
      // Two different large integers must not become the same number.
      return Number.isSafeInteger(value) ? value + 0 : this.name(digits);
    }
    const value = FRACTION.test(token) ? Number(token.replace('M', '')) : Number.NaN;
    if (Number.isFinite(value)) return value + 0;
    return FRACTION.test(token) || ODD_NUMBER.test(token)
      ? this.name(token)
      : this.refuse('this is not a valid number', token, start);
  }

  /** Reads up to the next delimiter. */
  private token(): string {
    const { text, end } = this;
    const start = this.at;
    let place = start;
    while (place < end && !isDelimiter(text.charCodeAt(place))) place += 1;
    this.at = place;
    return text.slice(start, place);
  }

  private name(text: string): Name {
    let known = this.names.get(text);
    if (known === undefined) {
      known = { name: nameOf(text), next: null };
      this.names.set(text, known);
    }
    this.last.next = known;
    this.last = known;
    return known.name;
  }

  /** `isRaw` is for regular expressions, which have their own escape sequences. */
  private string(isRaw = false): string {
    const { text } = this;
    const start = this.at + 1;
    let place = start;
    let hasEscapes = false;
    for (let code = text.charCodeAt(place); code !== QUOTE; code = text.charCodeAt(place)) {
      if (place >= this.end) return this.unclosedString();
      if (code === BACKSLASH) hasEscapes = true;
      place += code === BACKSLASH ? 2 : 1;
    }
    if (place >= this.end) return this.unclosedString();
    this.at = place + 1;
    const content = text.slice(start, place);
    return hasEscapes && !isRaw ? this.unescaped(content, start) : content;
  }

  private unclosedString(): string {
    this.refuseEnd();
    return '';
  }

  private unescaped(content: string, start: number): string {
    return content.replaceAll(
      /\\(?:u([0-9a-fA-F]{4})|([^]))/g,
      (escape, hex: string | undefined, letter: string | undefined) => {
        if (hex !== undefined) return String.fromCharCode(parseInt(hex, 16));
        const meant = ESCAPES.get(letter ?? '');
        if (meant === undefined) {
          this.refuse('a string may only contain the escapes \\t \\r \\n \\b \\f \\\\ \\" and \\uXXXX', escape, start);
        }
        return meant ?? '';
      },
    );
  }
}
