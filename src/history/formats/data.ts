/**
 * A common form for values from EDN and JSON files. Scalars that JSON does not have are represented as names:
 * keywords, symbols, integers beyond 2^53, characters and tagged literals.
 */
import type { Value } from '../judge/models.ts';

export type Data = Value | Name | DataSet | DataMap | readonly Data[];

export interface Name {
  readonly type: 'name';
  /** The text as it was written, such as `:read`. */
  readonly text: string;
  /** For a keyword or a symbol, its text without the colon. Otherwise null. */
  readonly word: string | null;
}

export interface DataSet {
  readonly type: 'set';
  readonly items: readonly Data[];
}

export interface DataMap {
  readonly type: 'map';
  /** Keys and values alternate. */
  readonly entries: readonly Data[];
}

/** Whether it is a vector or a list. */
export function isList(data: Data | undefined): data is readonly Data[] {
  return Array.isArray(data);
}

export function isMap(data: Data | undefined): data is DataMap {
  return typeof data === 'object' && data !== null && !isList(data) && data.type === 'map';
}

export function isSet(data: Data | undefined): data is DataSet {
  return typeof data === 'object' && data !== null && !isList(data) && data.type === 'set';
}

function isName(data: Data | undefined): data is Name {
  return typeof data === 'object' && data !== null && !isList(data) && data.type === 'name';
}

/** Whether it is a list, a set or a map. */
export function isCollection(data: Data | undefined): boolean {
  return typeof data === 'object' && data !== null && !isName(data);
}

/**
 * The most frequent words of a history. Using the same string object for equal words makes comparisons fast.
 */
const USUAL_WORDS: ReadonlyMap<string, string> = new Map(
  [
    'process',
    'type',
    'f',
    'value',
    'key',
    'time',
    'index',
    'error',
    'invoke',
    'ok',
    'fail',
    'info',
    'read',
    'write',
    'cas',
    'txn',
    'append',
    'r',
    'w',
  ].map((word) => [word, word]),
);

export function nameOf(text: string): Name {
  const word = text.startsWith(':') ? text.slice(1) : text;
  return { type: 'name', text, word: /^(?![+-]?\d)[^\\#]/.test(word) ? (USUAL_WORDS.get(word) ?? word) : null };
}

/** Returns the word of a keyword, a symbol or a text, without the colon. Returns null for any other value. */
export function wordOf(data: Data | undefined): string | null {
  if (typeof data === 'string') return data.startsWith(':') ? data.slice(1) : data;
  return isName(data) ? data.word : null;
}

/** Returns equal texts for equal values, even if they were written differently. */
export function dataText(data: Data): string {
  if (data === null) return 'nil';
  if (typeof data !== 'object') return JSON.stringify(data);
  if (isList(data)) return `[${data.map(dataText).join(' ')}]`;
  switch (data.type) {
    case 'name':
      return data.text;
    case 'set':
      return `#{${data.items.map(dataText).sort().join(' ')}}`;
    case 'map':
      return `{${entriesOf(data)
        .map(([key, value]) => `${dataText(key)} ${dataText(value)}`)
        .sort()
        .join(', ')}}`;
  }
}

/** Converts a value to the value of a register. Values that are not JSON scalars become their text. */
export function scalarOf(data: Data): Value {
  return typeof data === 'object' && data !== null ? dataText(data) : data;
}

/**
 * Converts a value to the name of a key. A string is used without quotation marks, so 7 and "7" are the same
 * key.
 */
export function keyText(data: Data): string {
  return typeof data === 'string' ? data : dataText(data);
}

export function entriesOf({ entries }: DataMap): readonly (readonly [Data, Data])[] {
  const pairs: (readonly [Data, Data])[] = [];
  for (let i = 0; i + 1 < entries.length; i += 2) pairs.push([entries[i] ?? null, entries[i + 1] ?? null]);
  return pairs;
}

/** Returns the value of the member whose key has this word. */
export function memberOf(map: DataMap, name: string): Data | undefined {
  return entriesOf(map).find(([key]) => wordOf(key) === name)?.[1];
}

/** Returns the items of a list or a set, or null for any other value. */
export function itemsOf(data: Data | undefined): readonly Data[] | null {
  if (isList(data)) return data;
  return isSet(data) ? data.items : null;
}

/** Converts a value from `JSON.parse` to this form. */
export function dataOfJson(json: unknown): Data {
  if (json === null || typeof json === 'string' || typeof json === 'number' || typeof json === 'boolean') return json;
  if (Array.isArray(json)) return json.map(dataOfJson);
  const entries = typeof json === 'object' ? Object.entries(json) : [];
  return { type: 'map', entries: entries.flatMap(([name, value]): Data[] => [name, dataOfJson(value)]) };
}

/**
 * Converts a value to plain JavaScript. Keywords become strings without the colon, and sets become arrays.
 */
export function plainOf(data: Data): unknown {
  if (data === null || typeof data !== 'object') return data;
  if (isList(data)) return data.map(plainOf);
  switch (data.type) {
    case 'name':
      return data.text.replace(/^:/, '');
    case 'set':
      return data.items.map(plainOf);
    case 'map':
      return Object.fromEntries(entriesOf(data).map(([key, value]) => [String(plainOf(key)), plainOf(value)]));
  }
}
