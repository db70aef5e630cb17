/**
 * The functions of `fs` that have a synchronous form, a form with a callback and one with a promise. This is the first.
 */
import type { FileStat } from '../../../files/files.ts';
import { host } from '../host.ts';
import { buffer, path as paths } from '../modules/packages.cjs';
import { nowMs } from '../globals/date.ts';
import { bytesOf } from '../globals/text.ts';
import { codeOf, fileError } from './errors.ts';
import * as files from './files.ts';

interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
}
type Given = Options | BufferEncoding | null | undefined;
type Data = string | ArrayBufferView;
type PathOrDescriptor = string | number;

const optionsOf = (given: Given | number): Options =>
  typeof given === 'string' ? { encoding: given } : typeof given === 'number' ? {} : (given ?? {});

function toBytes(data: Data, encoding?: BufferEncoding | null): Uint8Array {
  return ArrayBuffer.isView(data) ? bytesOf(data) : buffer().Buffer.from(data, encoding ?? 'utf8');
}

class Stats {
  readonly mode: number;
  readonly size: number;
  readonly ino: number;
  readonly nlink = 1;
  readonly uid = 0;
  readonly gid = 0;
  readonly dev = 1;
  readonly blksize = 4096;
  readonly atimeMs = nowMs();
  readonly mtimeMs = this.atimeMs;
  readonly ctimeMs = this.atimeMs;
  readonly birthtimeMs = this.atimeMs;
  readonly mtime = new Date(this.atimeMs);
  readonly #type: FileStat['type'];

  constructor({ type, size, inode }: FileStat) {
    this.#type = type;
    this.mode = type === 'folder' ? 0o40755 : 0o100644;
    this.size = size;
    this.ino = inode;
  }

  isFile(): boolean {
    return this.#type === 'file';
  }
  isDirectory(): boolean {
    return this.#type === 'folder';
  }
  isSymbolicLink(): boolean {
    return false;
  }
  isFIFO(): boolean {
    return false;
  }
  isSocket(): boolean {
    return false;
  }
  isBlockDevice(): boolean {
    return false;
  }
  isCharacterDevice(): boolean {
    return false;
  }
}

function withFile<T>(file: PathOrDescriptor, flags: string, body: (descriptor: number) => T): T {
  if (typeof file === 'number') return body(file);
  const descriptor = files.open(file, flags);
  try {
    return body(descriptor);
  } finally {
    files.close(descriptor);
  }
}

function readFile(file: PathOrDescriptor, given?: Given): Buffer | string {
  const { encoding, flag = 'r' } = optionsOf(given);
  const { Buffer } = buffer();
  const bytes = withFile(file, flag, (descriptor) => {
    const chunks: Buffer[] = [];
    for (;;) {
      const chunk = Buffer.alloc(Math.max(8192, descriptor > 2 ? files.statOf(descriptor).size : 0));
      const length = files.read(descriptor, chunk, null);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(chunk.subarray(0, length));
    }
  });
  return typeof encoding === 'string' ? bytes.toString(encoding) : bytes;
}

function writeFile(file: PathOrDescriptor, data: Data, given?: Given): void {
  const { encoding, flag = 'w', flush = false } = optionsOf(given);
  withFile(file, flag, (descriptor) => {
    files.write(descriptor, toBytes(data, encoding), null);
  });
  if (flush) host.syncAndWait();
}

function mkdir(path: unknown, given?: Options | number): string | undefined {
  if (optionsOf(given).recursive !== true) {
    files.makeFolder(path);
    return undefined;
  }
  const parts = files
    .pathOf(path)
    .split('/')
    .filter((part) => part !== '');
  let first: string | undefined;
  for (let i = 1; i <= parts.length; i++) {
    const folder = `/${parts.slice(0, i).join('/')}`;
    try {
      files.makeFolder(folder);
      first ??= folder;
    } catch (error) {
      if (codeOf(error) !== 'EEXIST' || files.stat(folder).type === 'file') throw error;
    }
  }
  return first;
}

function rm(path: unknown, { recursive = false, force = false }: Options = {}): void {
  const full = files.pathOf(path);
  try {
    const { type } = files.stat(full, 'rm');
    if (type === 'folder' && !recursive) {
      throw Object.assign(new Error(`Path is a directory: rm returned EISDIR (is a directory) ${full}`), {
        code: 'ERR_FS_EISDIR',
      });
    }
    if (type === 'folder') for (const name of files.list(full)) rm(paths().join(full, name), { recursive });
    files.remove(full, type);
  } catch (error) {
    if (!force || codeOf(error) !== 'ENOENT') throw error;
  }
}

function readdir(path: unknown, given?: Given): unknown[] {
  const { withFileTypes = false, recursive = false } = optionsOf(given);
  const root = files.pathOf(path);
  const found = (folder: string): { name: string; parentPath: string; stats: Stats }[] =>
    files.list(folder).flatMap((name) => {
      const full = paths().join(folder, name);
      const entry = { name, parentPath: folder, stats: new Stats(files.stat(full)) };
      return recursive && entry.stats.isDirectory() ? [entry, ...found(full)] : [entry];
    });
  if (!withFileTypes && !recursive) return files.list(root);
  if (!withFileTypes) {
    return found(root).map(({ name, parentPath }) => paths().relative(root, paths().join(parentPath, name)));
  }
  return found(root).map(({ name, parentPath, stats }) => ({
    name,
    parentPath,
    path: parentPath,
    isFile: () => stats.isFile(),
    isDirectory: () => stats.isDirectory(),
    isSymbolicLink: () => false,
  }));
}

function stat(path: unknown, options: Options = {}): Stats | undefined {
  try {
    return new Stats(files.stat(path));
  } catch (error) {
    if (options.throwIfNoEntry === false && codeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
}

function mkdtemp(prefix: string): string {
  const letters = Array.from({ length: 6 }, () =>
    String.fromCharCode(97 + Math.floor((host.random() / 2 ** 32) * 26)),
  ).join('');
  mkdir(`${prefix}${letters}`, { recursive: true });
  return `${prefix}${letters}`;
}

/** Nothing happens, because a virtual machine has one user and no times of files. */
function ignore(path: unknown): void {
  if (typeof path !== 'number') files.stat(path);
}

export const operations = {
  access: (path: unknown) => {
    files.stat(path, 'access');
  },
  appendFile: (file: PathOrDescriptor, data: Data, given?: Given) => {
    writeFile(file, data, { flag: 'a', ...optionsOf(given) });
  },
  chmod: ignore,
  chown: ignore,
  utimes: ignore,
  fchmod: ignore,
  futimes: ignore,
  close: (descriptor: number) => {
    files.close(descriptor);
  },
  copyFile: (from: string, to: string, mode = 0) => {
    writeFile(to, readFile(from), { flag: mode === 1 ? 'wx' : 'w' });
  },
  fstat: (descriptor: number) => new Stats(files.statOf(descriptor)),
  ftruncate: (descriptor: number, size = 0) => {
    files.truncate(descriptor, size);
  },
  link: (from: string) => {
    throw fileError('EPERM', 'link', from);
  },
  lstat: stat,
  mkdir,
  mkdtemp,
  open: (path: unknown, flags?: string | number) => files.open(path, flags),
  readFile,
  readdir,
  readlink: (path: string) => {
    throw fileError('EINVAL', 'readlink', path);
  },
  realpath: (path: unknown) => {
    files.stat(path, 'realpath');
    return files.pathOf(path);
  },
  rename: (from: unknown, to: unknown) => {
    files.rename(from, to);
  },
  rm,
  rmdir: (path: unknown, options?: Options) => {
    if (options?.recursive === true) rm(path, options);
    else files.remove(path, 'folder');
  },
  stat,
  symlink: (target: string, path: string) => {
    throw fileError('EPERM', 'symlink', target, path);
  },
  truncate: (path: PathOrDescriptor, size = 0) => {
    withFile(path, 'r+', (descriptor) => {
      files.truncate(descriptor, size);
    });
  },
  unlink: (path: unknown) => {
    files.remove(path, 'file');
  },
  writeFile,
};

/** `(buffer, offset, length, position)`, or `(buffer, { offset, length, position })`. */
export function read(
  descriptor: number,
  target: ArrayBufferView,
  offset?: unknown,
  length?: number | null,
  position?: unknown,
): number {
  const { from, size, at } = rangeOf(target, offset, length, position);
  return files.read(descriptor, bytesOf(target).subarray(from, from + size), at);
}

/** The same, or `(text, position, encoding)`. Returns the number of bytes. */
export function write(
  descriptor: number,
  data: Data,
  offset?: unknown,
  length?: number | BufferEncoding | null,
  position?: unknown,
): number {
  const isText = typeof data === 'string';
  const { from, size, at } = isText
    ? { from: 0, size: Infinity, at: positionOf(offset) }
    : rangeOf(data, offset, typeof length === 'string' ? null : length, position);
  const bytes = toBytes(data, typeof length === 'string' ? length : null).subarray(from, from + size);
  files.write(descriptor, bytes, at);
  return bytes.length;
}

interface Range {
  readonly from: number;
  readonly size: number;
  readonly at: number | null;
}

function rangeOf(target: ArrayBufferView, offset: unknown, length: unknown, position: unknown): Range {
  if (typeof offset === 'object' && offset !== null) {
    const options = offset as { readonly offset?: number; readonly length?: number; readonly position?: number | null };
    return rangeOf(target, options.offset, options.length, options.position);
  }
  const from = typeof offset === 'number' ? offset : 0;
  return { from, size: typeof length === 'number' ? length : target.byteLength - from, at: positionOf(position) };
}

function positionOf(value: unknown): number | null {
  return typeof value === 'bigint' ? Number(value) : typeof value === 'number' && value >= 0 ? value : null;
}
