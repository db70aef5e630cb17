/**
 * The basic operations on files, with the errors and the paths of Node.js. Everything else in `fs` consists of them.
 */
import type { FileStat, OpenFlags } from '../../../files/files.ts';
import { host } from '../host.ts';
import { buffer, path as paths } from '../modules/packages.cjs';
import { takeInput } from '../process/standard-input.ts';
import { fileError } from './errors.ts';

const NULL_DEVICE = -1;
const DEVICES: { readonly [path: string]: number } = {
  '/dev/stdin': 0,
  '/dev/stdout': 1,
  '/dev/stderr': 2,
  '/dev/null': NULL_DEVICE,
};

const FLAGS: { readonly [flags: string]: OpenFlags } = {
  'r': { read: true, write: false },
  'r+': { read: true, write: true },
  'w': { read: false, write: true, create: true, truncate: true },
  'w+': { read: true, write: true, create: true, truncate: true },
  'a': { read: false, write: true, create: true, append: true },
  'a+': { read: true, write: true, create: true, append: true },
};

export const constants = {
  F_OK: 0,
  X_OK: 1,
  W_OK: 2,
  R_OK: 4,
  COPYFILE_EXCL: 1,
  O_RDONLY: 0,
  O_WRONLY: 1,
  O_RDWR: 2,
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_SYNC: 1052672,
  O_DSYNC: 4096,
};

export function pathOf(path: unknown): string {
  if (typeof path === 'object' && path !== null && 'pathname' in path) return decodeURIComponent(String(path.pathname));
  if (typeof path !== 'string' && !(path instanceof Uint8Array)) {
    const error = new TypeError('The "path" argument must be of type string or an instance of Buffer or URL.');
    throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
  }
  return paths().resolve(typeof path === 'string' ? path : host.decode(path));
}

export function flagsOf(flags: string | number): OpenFlags {
  if (typeof flags === 'number') {
    const has = (bit: number): boolean => (flags & bit) !== 0;
    return {
      read: !has(constants.O_WRONLY),
      write: has(constants.O_WRONLY | constants.O_RDWR),
      create: has(constants.O_CREAT),
      exclusive: has(constants.O_EXCL),
      truncate: has(constants.O_TRUNC),
      append: has(constants.O_APPEND),
    };
  }
  const found = FLAGS[flags.replace(/[xs]/g, '')];
  if (found === undefined) {
    throw Object.assign(new TypeError(`The argument 'flags' is invalid. Received '${flags}'`), {
      code: 'ERR_INVALID_ARG_VALUE',
    });
  }
  return flags.includes('x') ? { ...found, exclusive: true } : found;
}

/** Throws the error that the result stands for. */
function checked<T>(result: T | string, syscall: string, path?: string, target?: string): T {
  if (typeof result === 'string') throw fileError(result, syscall, path, target);
  return result;
}

/** The path as the program names it, for messages. */
const shown = (path: unknown): string => (typeof path === 'string' ? path : pathOf(path));

export function open(path: unknown, flags: string | number = 'r'): number {
  const full = pathOf(path);
  const device = DEVICES[full];
  if (device !== undefined) return device;
  const options = flagsOf(flags);
  const opened = host.files.open(full, options);
  if (opened !== 'ENOENT' || options.create !== true) return checked(opened, 'open', shown(path));
  // The program works on its own computer, where folders such as /tmp exist.
  makeFolders(paths().dirname(full));
  return checked(host.files.open(full, options), 'open', shown(path));
}

function makeFolders(path: string): void {
  const parts = path.split('/').filter((part) => part !== '');
  for (let i = 1; i <= parts.length; i++) host.files.makeFolder(`/${parts.slice(0, i).join('/')}`);
}

export function close(descriptor: number): void {
  if (descriptor > 2) checked(host.files.close(descriptor), 'close');
}

export function read(descriptor: number, target: Uint8Array, position: number | null): number {
  if (descriptor === NULL_DEVICE) return 0;
  return descriptor === 0 ? readInput(target) : checked(host.files.read(descriptor, target, position), 'read');
}

let rest = new Uint8Array();
/** How often the program has asked in vain since the last input. */
let attempts = 0;
/** A program that asks again after each error would never end. */
const MOST_ATTEMPTS = 1000;
const ADVICE =
  'a virtual machine runs nothing else while a program reads its input synchronously: use process.stdin or readline';

/** Input that has not arrived can't be awaited here. Node.js reports the same error for a pipe that is empty. */
function readInput(target: Uint8Array): number {
  if (rest.length === 0) {
    const { chunks, isOver } = takeInput();
    if (chunks.length === 0 && !isOver) {
      if (++attempts > MOST_ATTEMPTS) {
        throw Object.assign(new Error(ADVICE), { code: 'ERR_FEATURE_UNAVAILABLE_ON_PLATFORM' });
      }
      const error = fileError('EAGAIN', 'read');
      error.message += ` (${ADVICE})`;
      throw error;
    }
    attempts = 0;
    rest = new Uint8Array(buffer().Buffer.concat(chunks));
  }
  const part = rest.subarray(0, target.length);
  target.set(part);
  rest = rest.subarray(part.length);
  return part.length;
}

export function write(descriptor: number, bytes: Uint8Array, position: number | null): void {
  if (descriptor === 1 || descriptor === 2) host.print(descriptor, bytes);
  else if (descriptor !== NULL_DEVICE) checked(host.files.write(descriptor, bytes, position), 'write');
}

export function truncate(descriptor: number, size: number): void {
  checked(host.files.truncate(descriptor, size), 'ftruncate');
}

export function stat(path: unknown, syscall = 'stat'): FileStat {
  return checked(host.files.stat(pathOf(path)), syscall, shown(path));
}

export function statOf(descriptor: number): FileStat {
  return descriptor <= 2 ? { type: 'file', size: 0, inode: 0 } : checked(host.files.statOf(descriptor), 'fstat');
}

export function list(path: unknown): string[] {
  return Array.from(checked<readonly string[]>(host.files.list(pathOf(path)), 'scandir', shown(path)));
}

export function makeFolder(path: unknown): void {
  checked(host.files.makeFolder(pathOf(path)), 'mkdir', shown(path));
}

export function remove(path: unknown, type: FileStat['type']): void {
  checked(host.files.remove(pathOf(path), type), type === 'file' ? 'unlink' : 'rmdir', shown(path));
}

export function rename(from: unknown, to: unknown): void {
  checked(host.files.rename(pathOf(from), pathOf(to)), 'rename', shown(from), shown(to));
}
