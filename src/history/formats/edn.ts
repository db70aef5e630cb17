/**
 * Reads histories in EDN. `edn` is the format of Jepsen's `history.edn`: a vector or list of maps, or several
 * maps one after the other. Each map may have a record tag. `edn-lines` has one map on each line.
 */
import { type Data, dataText, isList, wordOf } from './data.ts';
import { EdnReader } from './edn-reader.ts';
import { type Entry, OTHER, problemEntry, type RecordedEvent, RESULTS } from './event.ts';
import { lineFinder } from './line-finder.ts';

const EXAMPLE = '{:process 0, :type :invoke, :f :read, :value nil}';
const TYPES: ReadonlySet<string | null> = new Set(['invoke', ...RESULTS]);

export function* ednEntries(text: string): Generator<Entry> {
  const lineAt = lineFinder(text);
  const reader = new EdnReader(text);
  const members = new Members();
  while (reader.peek() !== 0) {
    const isInside = reader.enterList();
    while (!isInside || !reader.leaveList()) {
      reader.peek();
      const entry = entryAt(reader, members, lineAt(reader.at));
      const { problem } = reader;
      yield problem === null ? entry : problemEntry(lineFinder(text)(problem.at), problem.message, problem.found);
      if (problem !== null) return;
      if (!isInside) break;
    }
  }
}

export function* ednLinesEntries(text: string): Generator<Entry> {
  if (/^\s*[[(]/.test(text)) {
    yield* ednEntries(text);
    return;
  }
  const reader = new EdnReader(text);
  const members = new Members();
  let start = 0;
  for (let line = 1; start < text.length; line++) {
    const next = text.indexOf('\n', start);
    const end = next === -1 ? text.length : next;
    reader.moveTo(start, end);
    start = end + 1;
    if (reader.peek() === 0) continue;
    const entry = entryAt(reader, members, line);
    const behind = reader.at;
    const { problem } = reader;
    if (problem === null && reader.peek() !== 0) {
      yield problemEntry(line, 'each line must have a single map', text.slice(behind, end).trim());
    } else yield problem === null ? entry : problemEntry(line, problem.message, problem.found);
  }
}

function entryAt(reader: EdnReader, members: Members, line: number): Entry {
  if (!reader.enterMap()) {
    return problemEntry(line, `an operation must be a map such as ${EXAMPLE}`, dataText(reader.read()));
  }
  members.clear();
  while (!reader.leaveMap()) {
    const key = reader.read();
    if (reader.peek() === CLOSE_MAP) reader.refuse('a map must have a value for each key', dataText(key));
    const value = reader.read();
    if (reader.problem !== null) return OTHER;
    members.add(key, value);
  }
  const { process, type, f, value, key, time, isFinal, repeated } = members;
  if (repeated !== null) return problemEntry(line, `an operation must have only one ${repeated}`, members.text());
  if (type === undefined && process === undefined) {
    return problemEntry(line, `an operation must be a map such as ${EXAMPLE}`, members.text());
  }
  if (typeof process === 'object' && wordOf(process) !== null) return OTHER;
  if (process !== undefined && !isProcess(process)) {
    return problemEntry(
      line,
      'the :process must be a whole number up to 2^53 (or, for a process that is not a client, a keyword or symbol)',
      dataText(process),
    );
  }
  const word = wordOf(type);
  if (word === null || !isType(word)) {
    return problemEntry(line, 'the :type must be :invoke, :ok, :fail or :info', dataText(type ?? null));
  }
  const name = f === undefined && isList(value) ? 'txn' : wordOf(f);
  if (name === null) return problemEntry(line, 'an operation must have an :f, such as :read', dataText(f ?? null));
  return {
    line,
    time: typeof time === 'number' ? time : null,
    process: process ?? null,
    type: word,
    name,
    key: key ?? undefined,
    value,
    isFinal,
  };
}

const CLOSE_MAP = 125;

/**
 * The relevant members of a map. Other members, such as `:index` and `:node`, do not describe what clients
 * saw. The same object is reused for all maps to save time.
 */
class Members {
  process: Data | undefined;
  type: Data | undefined;
  f: Data | undefined;
  value: Data | undefined;
  key: Data | undefined;
  time: Data | undefined;
  isFinal = false;
  /** The name of a member that occurs twice, or null. */
  repeated: string | null = null;

  clear(): void {
    this.process = this.type = this.f = this.value = this.key = this.time = undefined;
    this.isFinal = false;
    this.repeated = null;
  }

  add(key: Data, value: Data): void {
    const word = typeof key === 'object' ? (wordOf(key) ?? '') : '';
    switch (word) {
      case 'process':
        this.process = this.once(':process', this.process, value);
        break;
      case 'type':
        this.type = this.once(':type', this.type, value);
        break;
      case 'f':
        this.f = this.once(':f', this.f, value);
        break;
      case 'value':
        this.value = this.once(':value', this.value, value);
        break;
      case 'key':
        this.key = this.once(':key', this.key, value);
        break;
      case 'time':
        this.time = this.once(':time', this.time, value);
        break;
      case 'final?':
        this.isFinal = value === true;
        break;
      default:
        break;
    }
  }

  text(): string {
    const shown = Object.entries({ process: this.process, type: this.type, f: this.f, value: this.value });
    const members = shown.flatMap(([name, value]) => (value === undefined ? [] : `:${name} ${dataText(value)}`));
    return `{${members.join(', ')}}`;
  }

  private once(name: string, before: Data | undefined, value: Data): Data {
    if (before !== undefined) this.repeated ??= name;
    return value;
  }
}

function isProcess(data: Data): data is number {
  return typeof data === 'number' && Number.isSafeInteger(data);
}

export function isType(word: string): word is RecordedEvent['type'] {
  return TYPES.has(word);
}
