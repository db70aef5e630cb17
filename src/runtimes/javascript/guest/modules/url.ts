/** The module `url`. The outside parses, because its parser has no state and follows the standard. */
import { host } from '../host.ts';

type Parts = Record<
  | 'href'
  | 'origin'
  | 'protocol'
  | 'username'
  | 'password'
  | 'host'
  | 'hostname'
  | 'port'
  | 'pathname'
  | 'search'
  | 'hash',
  string
>;

const SETTABLE = [
  'href',
  'protocol',
  'username',
  'password',
  'host',
  'hostname',
  'port',
  'pathname',
  'search',
  'hash',
] as const;

function isParts(value: unknown): value is Parts {
  return typeof value === 'object' && value !== null && 'href' in value;
}

function partsOf(text: string, base: string | null, member: string | null = null, value = ''): Parts {
  const json = host.url(text, base, member, value);
  const parts: unknown = json === null ? null : JSON.parse(json);
  if (isParts(parts)) return parts;
  throw Object.assign(new TypeError('Invalid URL'), { code: 'ERR_INVALID_URL', input: text });
}

class URL {
  declare readonly href: string;
  declare readonly pathname: string;
  declare readonly protocol: string;
  declare readonly search: string;
  #parts: Parts;
  #parameters: URLSearchParams | null = null;

  constructor(text: unknown, base?: string | URL) {
    this.#parts = partsOf(String(text), base === undefined ? null : String(base));
  }

  static canParse(text: unknown, base?: string | URL): boolean {
    return host.url(String(text), base === undefined ? null : String(base), null, '') !== null;
  }

  static part(url: URL, name: keyof Parts): string {
    return url.#parts[name];
  }

  static setPart(url: URL, name: keyof Parts, value: unknown): void {
    url.#parts = partsOf(url.#parts.href, null, name, String(value));
    if (name !== 'hash') url.#parameters = null;
  }

  get searchParams(): URLSearchParams {
    this.#parameters ??= new URLSearchParams(this.#parts.search, (text: string) => {
      this.#parts = partsOf(this.#parts.href, null, 'search', text);
    });
    return this.#parameters;
  }

  toString(): string {
    return this.#parts.href;
  }

  toJSON(): string {
    return this.#parts.href;
  }
}

for (const name of [...SETTABLE, 'origin'] as const) {
  Object.defineProperty(URL.prototype, name, {
    enumerable: true,
    configurable: true,
    get(this: URL) {
      return URL.part(this, name);
    },
    ...(name === 'origin'
      ? {}
      : {
          set(this: URL, value: unknown) {
            URL.setPart(this, name, value);
          },
        }),
  });
}

const decode = (text: string): string => {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
};
const encode = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll(/[!'()~]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');

type Changed = (text: string) => void;

class URLSearchParams {
  #pairs: [string, string][];
  readonly #onChange: Changed;

  constructor(init: unknown = '', onChange: unknown = null) {
    this.#pairs = pairsOf(init);
    this.#onChange =
      typeof onChange === 'function'
        ? (text) => {
            Reflect.apply(onChange, undefined, [text]);
          }
        : () => {};
  }

  get size(): number {
    return this.#pairs.length;
  }

  get(name: string): string | null {
    return this.#pairs.find(([key]) => key === name)?.[1] ?? null;
  }

  getAll(name: string): string[] {
    return this.#pairs.filter(([key]) => key === name).map(([, value]) => value);
  }

  has(name: string): boolean {
    return this.get(name) !== null;
  }

  append(name: string, value: unknown): void {
    this.#change([...this.#pairs, [name, String(value)]]);
  }

  set(name: string, value: unknown): void {
    const first = this.#pairs.findIndex(([key]) => key === name);
    if (first === -1) this.append(name, value);
    else {
      const others = this.#pairs.filter(([key], i) => key !== name || i === first);
      this.#change(others.map(([key, old]) => [key, key === name ? String(value) : old]));
    }
  }

  delete(name: string): void {
    this.#change(this.#pairs.filter(([key]) => key !== name));
  }

  sort(): void {
    this.#change(this.#pairs.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
  }

  forEach(callback: (value: string, key: string, all: URLSearchParams) => void): void {
    for (const [key, value] of this.#pairs) callback(value, key, this);
  }

  keys(): IterableIterator<string> {
    return this.#pairs.map(([key]) => key).values();
  }

  values(): IterableIterator<string> {
    return this.#pairs.map(([, value]) => value).values();
  }

  entries(): IterableIterator<[string, string]> {
    return this.#pairs.map(([key, value]): [string, string] => [key, value]).values();
  }

  [Symbol.iterator](): IterableIterator<[string, string]> {
    return this.entries();
  }

  toString(): string {
    return this.#pairs.map(([key, value]) => `${encode(key)}=${encode(value)}`).join('&');
  }

  #change(pairs: string[][]): void {
    this.#pairs = pairs.map(([key = '', value = '']) => [key, value]);
    this.#onChange(this.toString());
  }
}

function pairsOf(init: unknown): [string, string][] {
  if (typeof init !== 'object' || init === null) {
    const text = String(init).replace(/^\?/, '');
    return text === ''
      ? []
      : text.split('&').map((pair) => {
          const at = pair.indexOf('=');
          return at === -1 ? [decode(pair), ''] : [decode(pair.slice(0, at)), decode(pair.slice(at + 1))];
        });
  }
  const pairs: unknown[] = isIterable(init) ? Array.from(init) : Object.entries(init);
  return pairs.map((pair) => {
    const [key, value] = isIterable(pair) ? Array.from(pair) : [];
    return [String(key), String(value)];
  });
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}

/** The older interface. */
function parse(text: string, parsesQuery = false): unknown {
  const isAbsolute = URL.canParse(text);
  const parts = partsOf(text, isAbsolute ? null : 'http://localhost');
  const { href, protocol, hostname, port, pathname, search, hash } = parts;
  const query = search.slice(1);
  return {
    href: isAbsolute ? href : text,
    protocol: isAbsolute ? protocol : null,
    slashes: isAbsolute,
    auth: null,
    host: isAbsolute ? parts.host : null,
    hostname: isAbsolute ? hostname : null,
    port: port === '' ? null : port,
    pathname,
    search: search === '' ? null : search,
    query: parsesQuery ? Object.fromEntries(new URLSearchParams(query)) : query === '' ? null : query,
    path: `${pathname}${search}`,
    hash: hash === '' ? null : hash,
  };
}

function fileURLToPath(url: unknown): string {
  const { protocol, pathname } = new URL(url);
  if (protocol !== 'file:') {
    throw Object.assign(new TypeError('The URL must be of scheme file'), { code: 'ERR_INVALID_URL_SCHEME' });
  }
  return decodeURIComponent(pathname);
}

function pathToFileURL(path: string): URL {
  return new URL(
    `file://${encodeURI(path.startsWith('/') ? path : `/${path}`)
      .replaceAll('?', '%3F')
      .replaceAll('#', '%23')}`,
  );
}

export function urlModule(): unknown {
  const resolve = (from: string, to: string): string =>
    new URL(to, new URL(from, 'resolve://')).href.replace(/^resolve:\/\//, '');
  return { URL, URLSearchParams, fileURLToPath, pathToFileURL, parse, resolve, format: (url: unknown) => String(url) };
}
