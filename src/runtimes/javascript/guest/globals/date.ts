/**
 * Dates on the clock of the machine, whose local time zone is UTC. The time zone of this computer must not change a
 * run, so all methods for local time do what those for UTC do.
 */
import { host } from '../host.ts';

const RealDate = Date;
const parse = RealDate.parse.bind(RealDate);

const PARTS = ['Date', 'Day', 'FullYear', 'Hours', 'Milliseconds', 'Minutes', 'Month', 'Seconds'];
const HAS_TIME_ZONE = /(?:[zZ]|GMT|UTC?|[ECMP][SD]T|[+-]\d\d:?\d\d|\([^)]*\))\s*$/;
const IS_ISO = /^\s*[+-]?\d{4,6}-\d\d(?:-\d\d)?/;
const MS_PER_NS = 1e6;

export function nowMs(): number {
  return Math.floor(Number(host.wallNs()) / MS_PER_NS);
}

export function parseAsUtc(text: string): number {
  if (HAS_TIME_ZONE.test(text)) return parse(text);
  if (!IS_ISO.test(text)) return parse(`${text} UTC`);
  // An ISO date without a time is UTC already.
  return /\d[T ]\d/.test(text) ? parse(`${text.trim()}Z`) : parse(text);
}

/** Replaces the global `Date`, and the default time zone of `Intl`. */
export function installDate(): void {
  const { prototype } = RealDate;
  const define = (name: string, value: unknown): void => {
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true, enumerable: false });
  };
  for (const part of PARTS) {
    define(`get${part}`, Reflect.get(prototype, `getUTC${part}`));
    if (part !== 'Day') define(`set${part}`, Reflect.get(prototype, `setUTC${part}`));
  }
  define('getTimezoneOffset', () => 0);
  define('toString', function toString(this: Date) {
    return textOf(this, (day, time) => `${day} ${time}`);
  });
  define('toDateString', function toDateString(this: Date) {
    return textOf(this, (day) => day);
  });
  define('toTimeString', function toTimeString(this: Date) {
    return textOf(this, (_day, time) => time);
  });
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
    define(name, inUtc(Reflect.get(prototype, name)));
  }
  const replaced = makeDate();
  define('constructor', replaced);
  Object.defineProperty(globalThis, 'Date', { value: replaced, writable: true, configurable: true, enumerable: false });
  installTimeZone();
}

function makeDate(): unknown {
  function VirtualDate(...given: unknown[]): unknown {
    const type: unknown = new.target;
    if (typeof type !== 'function') return new RealDate(nowMs()).toString();
    return Reflect.construct(RealDate, [timeOf(given)], type);
  }
  Object.defineProperty(VirtualDate, 'name', { value: 'Date' });
  Object.defineProperty(VirtualDate, 'length', { value: 7 });
  VirtualDate.prototype = RealDate.prototype;
  return Object.assign(VirtualDate, {
    now: nowMs,
    parse: (text: unknown) => parseAsUtc(String(text)),
    UTC: RealDate.UTC,
  });
}

function timeOf(given: readonly unknown[]): unknown {
  if (given.length === 0) return nowMs();
  if (given.length > 1) return Reflect.apply(RealDate.UTC, undefined, given);
  const [value] = given;
  if (typeof value === 'string') return parseAsUtc(value);
  return value instanceof RealDate || typeof value !== 'object' || value === null ? value : primitiveOf(value);
}

function primitiveOf(value: object): unknown {
  const method: unknown = Reflect.get(value, Symbol.toPrimitive);
  const result: unknown = typeof method === 'function' ? Reflect.apply(method, value, ['default']) : value.valueOf();
  return typeof result === 'string' ? parseAsUtc(result) : result;
}

function textOf(date: Date, join: (day: string, time: string) => string): string {
  if (Number.isNaN(date.getTime())) return 'Invalid Date';
  // "Thu, 01 Jan 1970 00:00:00 GMT" becomes "Thu Jan 01 1970" and "00:00:00 GMT+0000 (Coordinated Universal Time)".
  const [weekday = '', day = '', month = '', year = '', time = ''] = date.toUTCString().replace(',', '').split(' ');
  return join(`${weekday} ${month} ${day} ${year}`, `${time} GMT+0000 (Coordinated Universal Time)`);
}

function inUtc(original: unknown): unknown {
  return function localized(this: Date, locales?: unknown, options?: object): unknown {
    return typeof original === 'function'
      ? Reflect.apply(original, this, [locales, { timeZone: 'UTC', ...options }])
      : '';
  };
}

function installTimeZone(): void {
  const Original = Intl.DateTimeFormat;
  function DateTimeFormat(locales?: string, options?: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
    return new Original(locales, { timeZone: 'UTC', ...options });
  }
  DateTimeFormat.prototype = Original.prototype;
  Object.defineProperty(Intl, 'DateTimeFormat', {
    value: Object.assign(DateTimeFormat, { supportedLocalesOf: Original.supportedLocalesOf.bind(Original) }),
    writable: true,
    configurable: true,
  });
}
