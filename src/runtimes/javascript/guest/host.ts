/**
 * What the runtime inside a context gets from outside. Both sides have other classes, such as `Error` and `Uint8Array`,
 * so they exchange only primitives, typed arrays and functions.
 */
import type { FileStat, OpenFlags } from '../../files/files.ts';
import type { GuestNode, NodeHost } from './node-host.ts';

export interface Host {
  /** The path of the program on its machine. */
  readonly path: string;
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  monotonicNs(): number;
  wallNs(): bigint;
  random(): number;
  print(stream: 1 | 2, data: string | Uint8Array): void;
  sync(done: () => void): void;
  syncAndWait(): void;
  /** Runs the reactions of all settled promises. */
  settle(): void;
  /** Returns the promises that have settled since the last call while nobody waited for them. */
  takeUnobserved(): ArrayLike<Promise<unknown>>;
  /** Promises that are made meanwhile are not observed. */
  unobserved(body: () => void): void;
  /** From now on, each promise keeps a value, and its reactions run with this value. */
  followPromises(get: () => unknown, set: (value: unknown) => void): void;
  /** Where a position of the bundled program comes from, as `file:line:column`, or null. */
  placeOf(line: number, column: number): string | null;

  /** Returns the names that a module of Node.js exports, separated by spaces. */
  exportNames(module: string): string;

  readonly files: HostFiles;
  decode(bytes: Uint8Array): string;
  /** Returns the bytes that were written. */
  encodeInto(text: string, target: Uint8Array): number;
  byteLength(text: string): number;
  /** Returns a decoder that continues where the last call ended, or null for an unknown encoding. */
  decoder(
    label: string,
    isFatal: boolean,
    ignoresBom: boolean,
  ): ((bytes: Uint8Array, isStream: boolean) => string | null) | null;
  /** Returns hexadecimal digits, or null for an unknown algorithm. With a key, it is an HMAC. */
  hash(algorithm: string, key: Uint8Array | null, bytes: Uint8Array): string | null;
  /**
   * Returns the members of a URL as JSON, or null if it is not valid. `member`: this member is set to `value` first.
   */
  url(text: string, base: string | null, member: string | null, value: string): string | null;
}

/** As `Files`. A method that fails returns the code of the error. */
export interface HostFiles {
  open(path: string, flags: OpenFlags): number | string;
  close(descriptor: number): string | null;
  read(descriptor: number, target: Uint8Array, position: number | null): number | string;
  write(descriptor: number, bytes: Uint8Array, position: number | null): string | null;
  truncate(descriptor: number, size: number): string | null;
  stat(path: string): FileStat | string;
  statOf(descriptor: number): FileStat | string;
  list(path: string): readonly string[] | string;
  makeFolder(path: string): string | null;
  remove(path: string, type: FileStat['type']): string | null;
  rename(from: string, to: string): string | null;
}

/** The bundled program. It gets the functions that load modules of Node.js, for the bundle and for the program. */
export type Main = (moduleNamed: Load, require: Load, module: object, exports: object) => unknown;
type Load = (name: string) => unknown;

/** What the runtime offers to the outside. */
export interface Guest {
  /**
   * Runs the program. A module runs after the promises that exist already, as in Node.js. `isLibrary`: the process does
   * not end when it has nothing to do.
   */
  run(program: Main, isModule: boolean, isLibrary: boolean): void;
  /** Text, because most programs want text. Null: the input ends. */
  read(input: Uint8Array | null): void;
  wake(): void;
  /** Calls the function `start` that the program exports. */
  startNode(host: NodeHost): GuestNode;
  readonly wakeAtUs: number;
  readonly exitCode: number | null;
}

/** Each context has one runtime, and so one host. */
export let host: Host;

export function connect(to: Host): void {
  host = to;
}

/** From now on, the program can't do anything outside. Parts of it may still run, and end with this error. */
export function disconnect(error: unknown): void {
  const refuse = (): never => {
    throw error;
  };
  const { files } = host;
  const none = { ...files };
  for (const name of Object.keys(files)) Reflect.set(none, name, refuse);
  host = { ...host, print: refuse, sync: refuse, syncAndWait: refuse, files: none };
}
