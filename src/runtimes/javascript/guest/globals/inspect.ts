/**
 * Shows values as text, in the style of `util.inspect` of Node.js. The text must not depend on the version of Node.js
 * that runs the simulation, so that function can't be used itself.
 */

export interface InspectOptions {
  readonly depth?: number | null;
  readonly breakLength?: number;
  readonly compact?: number | boolean;
  readonly showHidden?: boolean;
  readonly colors?: boolean;
  readonly sorted?: boolean;
}

interface Callable {
  readonly name: string;
}

interface Context {
  readonly depth: number;
  readonly width: number;
  readonly isCompact: boolean;
  readonly isSorted: boolean;
  readonly options: InspectOptions;
  readonly above: unknown[];
  /** Objects that contain themselves. */
  readonly circular: unknown[];
  /** The level of the object that was shown last and has members. */
  deepest: number;
}

export const customInspect = Symbol.for('nodejs.util.inspect.custom');

const MOST_ITEMS = 100;
const FEW_ITEMS = 6;
const MOST_COLUMNS = 16;
const NEEDS_ESCAPE = /['\\\p{Cc}]/u;
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;
/** So many levels are shown in one line. */
const LEVELS_IN_LINE = 3;

export function inspect(value: unknown, options: InspectOptions = {}): string {
  const { depth = 2, breakLength = 80, compact = LEVELS_IN_LINE, sorted = false } = options;
  const context = {
    depth: depth ?? Infinity,
    width: breakLength,
    isCompact: compact !== false,
    isSorted: sorted,
    options,
    above: [],
    circular: [],
    deepest: 0,
  };
  return show(value, context, 0);
}

function show(value: unknown, context: Context, indent: number): string {
  switch (typeof value) {
    case 'string':
      return quoted(value);
    case 'bigint':
      return `${value}n`;
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value);
    case 'object':
      return value === null ? 'null' : showObject(value, context, indent);
    case 'function':
      return showObject(value, context, indent);
    case 'symbol':
    case 'boolean':
    case 'undefined':
      return String(value);
    default:
      return '';
  }
}

function quoted(text: string): string {
  if (!NEEDS_ESCAPE.test(text)) return `'${text}'`;
  const quote = !text.includes("'") ? "'" : !text.includes('"') ? '"' : !text.includes('`') ? '`' : "'";
  const escaped = JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"');
  return `${quote}${quote === "'" ? escaped.replaceAll("'", "\\'") : escaped}${quote}`;
}

function showObject(value: object, context: Context, indent: number): string {
  const custom: unknown = Reflect.get(value, customInspect);
  if (typeof custom === 'function' && custom !== inspect) {
    const result: unknown = Reflect.apply(custom, value, [
      context.depth - context.above.length,
      context.options,
      inspect,
    ]);
    if (result !== value) {
      return typeof result === 'string'
        ? result.replaceAll('\n', `\n${' '.repeat(indent)}`)
        : show(result, context, indent);
    }
  }
  if (context.above.includes(value)) {
    if (!context.circular.includes(value)) context.circular.push(value);
    return `[Circular *${context.circular.indexOf(value) + 1}]`;
  }
  const name = nameOf(value);
  const keys = keysOf(value, context.isSorted);
  if (context.above.length > context.depth && !isLeaf(value) && (keys.length > 0 || sizeOf(value) > 0)) {
    return Array.isArray(value) ? '[Array]' : `[${name === '' ? 'Object' : name}]`;
  }
  context.above.push(value);
  if (keys.length > 0 || sizeOf(value) > 0) context.deepest = context.above.length;
  try {
    const text = partsOf(value, name, keys, context, indent);
    if (context.circular.length === 0) return text;
    const circular = context.circular.indexOf(value);
    return circular === -1 ? text : `<ref *${circular + 1}> ${text}`;
  } finally {
    context.above.pop();
  }
}

function isLeaf(value: object): boolean {
  return value instanceof Error || value instanceof Date || value instanceof RegExp || typeof value === 'function';
}

function nameOf(value: object): string {
  const constructor: unknown = Reflect.get(value, 'constructor');
  if (Object.getPrototypeOf(value) === null) return '[Object: null prototype]';
  return typeof constructor === 'function' ? constructor.name : '';
}

function sizeOf(value: object): number {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map || value instanceof Set ? value.size : 0;
}

/** Shows the head of the value, and its members in brackets. */
function partsOf(value: object, name: string, keys: readonly PropertyKey[], context: Context, indent: number): string {
  const own: string[] = [];
  for (const key of keys) own.push(memberText(value, key, context, indent));
  if (Object.getPrototypeOf(value) === Object.prototype) return group('', '{}', own, context, indent);
  const inner = (member: unknown): string => show(member, context, indent + 2);
  if (Array.isArray(value)) {
    return group(
      name === 'Array' ? '' : `${name}(${value.length}) `,
      '[]',
      itemsOf(value, inner).concat(own),
      context,
      indent,
    );
  }
  if (ArrayBuffer.isView(value) && !(value instanceof DataView)) {
    const items: unknown[] = Reflect.apply(Array.prototype.slice, value, []);
    return group(`${name}(${items.length}) `, '[]', itemsOf(items, inner), context, indent);
  }
  if (value instanceof Map || value instanceof Set) {
    const items = Array.from<unknown>(value instanceof Set ? value : value.entries()).slice(0, MOST_ITEMS);
    const texts = items.map((item) =>
      value instanceof Set || !Array.isArray(item) ? inner(item) : `${inner(item[0])} => ${inner(item[1])}`,
    );
    return group(`${name}(${value.size}) `, '{}', [...texts, ...more(value.size), ...own], context, indent);
  }
  const leaf = leafText(value, name, indent);
  if (leaf !== null) return own.length === 0 ? leaf : group(`${leaf} `, '{}', own, context, indent);
  return group(name === 'Object' ? '' : `${name} `, '{}', own, context, indent);
}

/** The text of objects that are more than their members, or null. */
function leafText(value: object, name: string, indent: number): string | null {
  if (value instanceof Error) {
    const text = typeof value.stack === 'string' && value.stack !== '' ? value.stack : `[${String(value)}]`;
    return text.replaceAll('\n', `\n${' '.repeat(indent)}`);
  }
  if (typeof value === 'function') return functionText(value, name);
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'Invalid Date' : value.toISOString();
  if (value instanceof RegExp) return String(value);
  if (value instanceof Promise) return 'Promise { <state unknown> }';
  if (value instanceof WeakMap || value instanceof WeakSet) return `${name} { <items unknown> }`;
  if (value instanceof Number || value instanceof String || value instanceof Boolean) {
    return `[${name}: ${inspect(value.valueOf())}]`;
  }
  return null;
}

function functionText(value: Callable, type: string): string {
  const isClass = /^class\b/.test(Function.prototype.toString.call(value));
  const name = value.name === '' ? '(anonymous)' : value.name;
  if (!isClass) return `[${type}${value.name === '' ? '' : ':'} ${name}]`;
  const above: unknown = Object.getPrototypeOf(value);
  return `[class ${name}${typeof above === 'function' && above.name !== '' ? ` extends ${above.name}` : ''}]`;
}

function itemsOf(items: readonly unknown[], inner: (item: unknown) => string): string[] {
  const texts: string[] = [];
  for (let i = 0; i < Math.min(items.length, MOST_ITEMS); i++) {
    let empty = 0;
    while (i + empty < items.length && !(i + empty in items)) empty++;
    texts.push(empty === 0 ? inner(items[i]) : `<${empty} empty item${empty === 1 ? '' : 's'}>`);
    i += Math.max(0, empty - 1);
  }
  return [...texts, ...more(items.length)];
}

function more(count: number): string[] {
  const rest = count - MOST_ITEMS;
  return rest > 0 ? [`... ${rest} more item${rest === 1 ? '' : 's'}`] : [];
}

/** The names of the members. The items of lists are not among them. */
function keysOf(value: object, isSorted: boolean): readonly PropertyKey[] {
  const isIndexed = Array.isArray(value) || ArrayBuffer.isView(value) || value instanceof String;
  // Long lists rarely have other members, and listing the names takes longer than everything else.
  const names = !isIndexed
    ? Object.keys(value)
    : Number(Reflect.get(value, 'length')) > MOST_ITEMS
      ? []
      : Object.keys(value).filter((key) => !/^\d+$/.test(key));
  if (isSorted) names.sort();
  const symbols = Object.getOwnPropertySymbols(value);
  if (symbols.length === 0) return names;
  return [...names, ...symbols.filter((key) => Object.getOwnPropertyDescriptor(value, key)?.enumerable === true)];
}

function memberText(value: object, key: PropertyKey, context: Context, indent: number): string {
  const label =
    typeof key === 'symbol' ? `[${String(key)}]` : IDENTIFIER.test(String(key)) ? String(key) : quoted(String(key));
  const property = Object.getOwnPropertyDescriptor(value, key);
  if (property?.get !== undefined) return `${label}: [${property.set === undefined ? 'Getter' : 'Getter/Setter'}]`;
  if (property?.set !== undefined) return `${label}: [Setter]`;
  return `${label}: ${show(property?.value, context, indent + 2)}`;
}

function group(prefix: string, brackets: string, members: readonly string[], context: Context, indent: number): string {
  const [open = '', close = ''] = brackets;
  const parts = brackets === '[]' && members.length > FEW_ITEMS ? inColumns(members, context.width) : members;
  if (parts.length === 0) return `${prefix}${open}${close}`;
  if (context.isCompact && parts === members && fitsInLine(parts, prefix.length + indent + 11, context)) {
    return `${prefix}${open} ${parts.join(', ')} ${close}`;
  }
  const space = ' '.repeat(indent + 2);
  return `${prefix}${open}\n${space}${parts.join(`,\n${space}`)}\n${' '.repeat(indent)}${close}`;
}

function fitsInLine(parts: readonly string[], otherLength: number, { above, deepest, width }: Context): boolean {
  if (deepest - above.length >= LEVELS_IN_LINE) return false;
  let length = otherLength;
  for (const part of parts) {
    length += part.length + 2;
    if (length > width || part.includes('\n')) return false;
  }
  return true;
}

/** Puts the short items of a long list in columns of equal width. */
function inColumns(members: readonly string[], width: number): readonly string[] {
  const items = members.slice(0, MOST_ITEMS);
  const size = Math.max(...items.map((item) => item.length));
  const columns = Math.min(MOST_COLUMNS, Math.floor(width / (size + 2)));
  if (columns <= 2) return members;
  const isNumeric = items.every((item) => /^-?[\d.]+n?$/.test(item));
  const count = Math.ceil(items.length / columns);
  const rows = Array.from({ length: count }, (_, row) => items.slice(row * columns, (row + 1) * columns));
  const lines = rows.map((row) =>
    row
      .map((item) => (isNumeric ? item.padStart(size) : item.padEnd(size)))
      .join(', ')
      .trimEnd(),
  );
  return [...lines, ...members.slice(MOST_ITEMS)];
}
