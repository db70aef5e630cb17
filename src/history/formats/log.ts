/**
 * Reads operations from text in the form in which Jepsen logs them: a process, a type, an operation and a
 * value, such as `0 :invoke :write 3`. The console output and `jepsen.log` have a prefix before them, which
 * differs between versions. `history.txt` has no prefix. Other lines of a log are skipped.
 */
import { type Data, isList } from './data.ts';
import { isType } from './edn.ts';
import { EdnReader } from './edn-reader.ts';
import { type Entry, OTHER, problemEntry } from './event.ts';

const OPERATION = /^(.*?\s)?(-?\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:(\S+)(.*)$/;
/**
 * Text that begins like an operation must be a complete one. It is at the start of a line, or after the name
 * of the logger.
 */
const BEGINNING = /^\d+\s+:|\bjepsen\.(?:util|print)(?::| -)?\s+\d+(?:\s+:|$)/;
/** An operation as EDN or JSON. In a log, such text is only a part of a message. */
const FOREIGN = /^\s*\{.*\btype\b.*\b(?:invoke|ok|fail|info)\b/;
/**
 * The logger of Jepsen's analysis of etcd from 2014. In its logs, a `cas` that failed without a reason was
 * executed and found another value.
 */
const OLD_LOGGER = /\bjepsen\.util - /;
export const LOG_EXAMPLE = '0 :invoke :read nil';

export function* logEntries(text: string): Generator<Entry> {
  // A log can contain its operations a second time without a prefix, in the report of a violation.
  let hasPrefix: boolean | null = null;
  let start = 0;
  for (let line = 1; start < text.length; line++) {
    const next = text.indexOf('\n', start);
    const end = next === -1 ? text.length : next;
    const content = text.slice(start, end).trimEnd();
    start = end + 1;
    const parts = OPERATION.exec(content);
    const isPrefixed = parts?.[1] !== undefined || !/^\d/.test(content);
    if (hasPrefix === true && !isPrefixed) continue;
    if (parts !== null) hasPrefix ??= isPrefixed;
    const entry =
      hasPrefix === false && FOREIGN.test(content)
        ? problemEntry(line, `an operation must look like ${LOG_EXAMPLE}, as others of this file do`, content)
        : entryOf(content, parts, line);
    if (entry !== null) yield entry;
  }
}

/** Returns null if the line does not describe an operation. */
function entryOf(content: string, parts: RegExpExecArray | null, line: number): Entry | null {
  const [, , who = '', type = '', name = '', rest = ''] = parts ?? [];
  if (!isType(type)) {
    return BEGINNING.test(content) ? problemEntry(line, `an operation must look like ${LOG_EXAMPLE}`, content) : null;
  }
  if (who.startsWith(':')) return OTHER;
  const process = Number(who);
  if (!Number.isSafeInteger(process)) return problemEntry(line, 'the process must be a whole number up to 2^53', who);
  const common = { line, time: null, process, name, key: undefined, isFinal: false };
  if (rest.trim() === '') return problemEntry(line, 'a value or a reason is missing', 'the end of the line');
  const found = valueIn(rest);
  if (
    type === 'fail' &&
    name === 'cas' &&
    OLD_LOGGER.test(content) &&
    found !== null &&
    found.isAlone &&
    isList(found.value)
  ) {
    return { ...common, type: 'ok', value: false };
  }
  // A reason can be in the place of the value.
  if (type === 'fail' || type === 'info') return { ...common, type, value: undefined };
  if (found === null || (name === 'read' && nameText(found.value).startsWith(':'))) {
    return problemEntry(line, 'expected a value: nil, a number, a list or a string', rest.trim());
  }
  return { ...common, type, value: found.value };
}

/** Returns the value, and whether no reason follows it. Returns null if the value cannot be read. */
function valueIn(text: string): { readonly value: Data; readonly isAlone: boolean } | null {
  const reader = new EdnReader(text);
  const value = reader.read();
  // If a line was cut off, a part of `nil` may be left, which would be read as a symbol.
  if (reader.problem !== null || /^[a-z]/i.test(nameText(value))) return null;
  return { value, isAlone: reader.peek() === 0 };
}

function nameText(value: Data): string {
  return typeof value === 'object' && value !== null && !isList(value) && value.type === 'name' ? value.text : '';
}
