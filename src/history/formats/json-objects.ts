/**
 * Finds the objects of a JSON text, which is an array of objects or has one object after the other. Each
 * object is parsed separately. Messages can therefore name its line, and a large file does not have to fit
 * into memory as a tree.
 */
import { isPlain } from '../../base/equal.ts';
import { historyProblem, type Readable } from './history-problem.ts';

export type JsonObject = Readable<{ readonly line: number; readonly content: Readonly<Record<string, unknown>> }>;

/** More than any recorded value needs, and far less than the stack allows. */
const DEEPEST = 500;
/** Longer lines could be nested too deeply for `JSON.parse`, so they are checked first. */
const LONGEST_QUICK = 2000;
const [NEWLINE, SPACE, QUOTE, COMMA, COLON, OPEN_LIST, BACKSLASH, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = [
  10, 32, 34, 44, 58, 91, 92, 93, 123, 125,
] as const;

export function* jsonObjects(text: string): Generator<JsonObject> {
  const scanner = new Scanner(text);
  for (let code = scanner.next(); code !== 0; code = scanner.next()) {
    const { at, line } = scanner;
    const quick = code === OPEN_MAP ? scanner.wholeLine() : null;
    if (quick !== null) {
      yield { ok: true, line, content: quick };
      continue;
    }
    const refuse = (message: string): JsonObject => ({
      ok: false,
      problem: historyProblem(line, message, lineAt(text, at)),
    });
    const members = code === OPEN_MAP ? scanner.skipObject() : null;
    if (members === null) {
      yield refuse(
        scanner.isTooDeep
          ? `a value is nested too deeply (more than ${DEEPEST} levels)`
          : 'each line must be a complete JSON object',
      );
      return;
    }
    const content = objectIn(text.slice(at, scanner.at));
    if (content === null) yield refuse('each line must be a complete JSON object');
    else if (members !== Object.keys(content).length) yield refuse('an object must not have the same member twice');
    else yield { ok: true, line, content };
  }
  if (scanner.isOpen) {
    yield {
      ok: false,
      problem: historyProblem(scanner.line, 'the array is not closed: the file is cut off', 'the end of the text'),
    };
  }
}

function objectIn(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const json: unknown = JSON.parse(text);
    return isPlain(json) ? json : null;
  } catch {
    return null;
  }
}

function lineAt(text: string, start: number): string {
  const end = text.indexOf('\n', start);
  return text.slice(start, Math.min(end === -1 ? text.length : end, start + 1000)).trimEnd();
}

class Scanner {
  at = 0;
  line = 1;
  /** Whether an array has begun and not ended. */
  isOpen = false;
  isTooDeep = false;
  /** The end of the line that was examined last. */
  private lineEnd = -1;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** Moves to the next element. Returns the code of its first character, or 0 at the end. */
  next(): number {
    for (; this.at < this.text.length; this.at++) {
      const code = this.text.charCodeAt(this.at);
      if (code === NEWLINE) this.line += 1;
      else if (code === OPEN_LIST && !this.isOpen) this.isOpen = true;
      else if (code === CLOSE_LIST && this.isOpen) this.isOpen = false;
      else if (code > SPACE && code !== COMMA && code !== 0xa0) return code;
    }
    return 0;
  }

  /**
   * Parses the object that begins here, if it fills the rest of the line. Returns null if the line must be
   * examined in detail: it has another form, or more colons than members, because a member may occur twice.
   */
  wholeLine(): Readonly<Record<string, unknown>> | null {
    const { text } = this;
    if (this.lineEnd < this.at) {
      const next = text.indexOf('\n', this.at);
      this.lineEnd = next === -1 ? text.length : next;
    }
    let end = this.lineEnd;
    if (end - this.at > LONGEST_QUICK) return null;
    while (end > this.at && text.charCodeAt(end - 1) !== CLOSE_MAP) {
      const code = text.charCodeAt(end - 1);
      if (code > SPACE && code !== COMMA) return null;
      end -= 1;
    }
    const line = text.slice(this.at, end);
    let colons = 0;
    for (let place = line.indexOf(':'); place !== -1; place = line.indexOf(':', place + 1)) colons += 1;
    const content = objectIn(line);
    if (content === null || Object.keys(content).length !== colons) return null;
    this.at = end;
    return content;
  }

  /**
   * Moves to the end of the object that begins here. Returns the number of its members, or null if the object
   * does not end.
   */
  skipObject(): number | null {
    const { text } = this;
    let members = 0;
    let depth = 0;
    for (; this.at < text.length; this.at++) {
      const code = text.charCodeAt(this.at);
      if (code === QUOTE) {
        if (!this.skipString()) return null;
      } else if (code === OPEN_MAP || code === OPEN_LIST) {
        depth += 1;
        this.isTooDeep = depth > DEEPEST;
        if (this.isTooDeep) return null;
      } else if (code === CLOSE_MAP || code === CLOSE_LIST) {
        depth -= 1;
        if (depth === 0) {
          this.at += 1;
          return members;
        }
      } else if (code === COLON && depth === 1) {
        members += 1;
      } else if (code === NEWLINE) {
        this.line += 1;
      }
    }
    return null;
  }

  /** Moves to the closing quotation mark of a string. JSON strings cannot contain line breaks. */
  private skipString(): boolean {
    const { text } = this;
    for (let place = this.at + 1; place < text.length; place++) {
      const code = text.charCodeAt(place);
      if (code === BACKSLASH) place += 1;
      if (code === NEWLINE) return false;
      if (code !== QUOTE) continue;
      this.at = place;
      return true;
    }
    return false;
  }
}
