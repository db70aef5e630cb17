/**
 * The object `fs` of a Go program: the functions of Node.js with which Go implements files. Each gets a callback as its
 * last argument. It is called after all goroutines have stopped, as in Node.js.
 */
import { FileError, type FileStat } from '../files/files.ts';
import type { DirectHost } from './direct-host.ts';
import { errorValue, FunctionValue, type ObjectValue, PlainObject, textOf, ThrownValue, type Value } from './values.ts';

export interface FileHost extends DirectHost {
  /** Returns the absolute path of a file that the program names. */
  resolve(path: string): string;
  /** Calls a function of the program when all goroutines wait. */
  callLater(callback: Value, args: readonly Value[]): void;
  /** Calls a function of the program when all writes are durable. */
  callAfterSync(callback: Value): void;
}

const FLAG = {
  writeOnly: 0o1,
  readWrite: 0o2,
  create: 0o100,
  exclusive: 0o200,
  truncate: 0o1000,
  append: 0o2000,
  folder: 0o200000,
} as const;
const TYPE = { file: 0o100644, folder: 0o40755, stream: 0o10000 } as const;

type Arguments = readonly Value[];

export function fileFunctions(host: FileHost): ObjectValue {
  return new PlainObject({
    constants: new PlainObject({
      O_WRONLY: FLAG.writeOnly,
      O_RDWR: FLAG.readWrite,
      O_CREAT: FLAG.create,
      O_EXCL: FLAG.exclusive,
      O_TRUNC: FLAG.truncate,
      O_APPEND: FLAG.append,
      O_DIRECTORY: FLAG.folder,
    }),
    read: new FunctionValue((args) => read(host, args)),
    write: new FunctionValue((args) => write(host, args)),
    fsync: new FunctionValue((args) => {
      host.callAfterSync(args.at(-1));
      return undefined;
    }),
    ...functionsOf(queries(host), (run, args) => answer(host, args.at(-1), () => run(args))),
    ...functionsOf(changes(host), (run, args) =>
      answer(host, args.at(-1), () => {
        run(args);
        return undefined;
      }),
    ),
  });
}

type Operations<T> = Readonly<Record<string, (args: Arguments) => T>>;

function functionsOf<T>(
  operations: Operations<T>,
  call: (run: (args: Arguments) => T, args: Arguments) => undefined,
): Readonly<Record<string, Value>> {
  return Object.fromEntries(
    Object.entries(operations).map(([name, run]) => [name, new FunctionValue((args) => call(run, args))]),
  );
}

function queries(host: FileHost): Operations<Value> {
  const { files } = host.machine;
  const stat = ([path]: Arguments) => new Stat(files.stat(pathOf(host, path)));
  return {
    open: ([path, flags]) => open(host, pathOf(host, path), Number(flags)),
    stat,
    lstat: stat,
    fstat: ([file]) => new Stat(isStream(file) ? null : files.statOf(Number(file))),
    readdir: ([path]) => [...files.list(pathOf(host, path))],
  };
}

function changes(host: FileHost): Operations<void> {
  const { files } = host.machine;
  /** There are no users and no permissions, and files have no times. */
  const change = ([path]: Arguments) => void files.stat(pathOf(host, path));
  const link = () => {
    throw new ThrownValue('there are no links', 'ENOSYS');
  };
  return {
    close: ([file]) => {
      if (isStream(file)) return;
      files.close(Number(file));
      host.openFiles.delete(Number(file));
    },
    truncate: ([path, size]) => truncate(host, pathOf(host, path), Number(size)),
    ftruncate: ([file, size]) => files.truncate(Number(file), Number(size)),
    mkdir: ([path]) => files.makeFolder(pathOf(host, path)),
    unlink: ([path]) => files.remove(pathOf(host, path), 'file'),
    rmdir: ([path]) => files.remove(pathOf(host, path), 'folder'),
    rename: ([from, to]) => files.rename(pathOf(host, from), pathOf(host, to)),
    chmod: change,
    chown: change,
    lchown: change,
    utimes: change,
    fchmod: () => {},
    fchown: () => {},
    link,
    symlink: link,
    readlink: link,
  };
}

function pathOf(host: FileHost, path: Value): string {
  return host.resolve(textOf(path));
}

function answer(host: FileHost, callback: Value, run: () => Value): undefined {
  let result: readonly Value[];
  try {
    result = [null, run()];
  } catch (error) {
    if (!(error instanceof FileError || error instanceof ThrownValue)) throw error;
    result = [errorValue(error.message, error.code)];
  }
  host.callLater(callback, result);
}

function isStream(file: Value): boolean {
  return Number(file) <= 2;
}

function open({ machine: { files }, openFiles }: FileHost, path: string, flags: number): number {
  const has = (flag: number) => (flags & flag) !== 0;
  if (has(FLAG.folder) && files.stat(path).type !== 'folder') throw new FileError('ENOTDIR');
  const appends = has(FLAG.append);
  const file = files.open(path, {
    read: !has(FLAG.writeOnly),
    write: has(FLAG.writeOnly) || has(FLAG.readWrite),
    append: appends,
    create: has(FLAG.create),
    exclusive: has(FLAG.exclusive),
    truncate: has(FLAG.truncate),
  });
  if (files.statOf(file).type === 'file') openFiles.set(file, { position: 0, appends });
  return file;
}

function truncate({ machine: { files } }: FileHost, path: string, size: number): void {
  const file = files.open(path, { read: false, write: true });
  files.truncate(file, size);
  files.close(file);
}

/** Arguments: file, buffer, start, length, position or null, callback. */
function read(host: FileHost, [file, buffer, start, length, position, callback]: Arguments): undefined {
  const target = part(buffer, start, length);
  if (file === 0) host.input.read(target, (count) => host.callLater(callback, [null, count]));
  else {
    answer(host, callback, () =>
      host.machine.files.read(Number(file), target, typeof position === 'number' ? position : null),
    );
  }
}

function write(host: FileHost, [file, buffer, start, length, position, callback]: Arguments): undefined {
  const bytes = part(buffer, start, length);
  answer(host, callback, () => {
    if (file === 1 || file === 2) host.machine.print(file, bytes);
    else host.machine.files.write(Number(file), bytes, typeof position === 'number' ? position : null);
    return bytes.length;
  });
}

function part(buffer: Value, start: Value, length: Value): Uint8Array {
  if (!(buffer instanceof Uint8Array)) throw new ThrownValue('the buffer is no Uint8Array', 'EINVAL');
  return buffer.subarray(Number(start), Number(start) + Number(length));
}

/** Null: a standard stream. */
class Stat implements ObjectValue {
  private readonly stat: FileStat | null;

  constructor(stat: FileStat | null) {
    this.stat = stat;
  }

  get(name: string): Value {
    switch (name) {
      case 'isDirectory':
        return new FunctionValue(() => this.stat?.type === 'folder');
      case 'mode':
        return TYPE[this.stat?.type ?? 'stream'];
      case 'size':
        return this.stat?.size ?? 0;
      case 'ino':
        return this.stat?.inode ?? 0;
      case 'nlink':
        return 1;
      default:
        return 0;
    }
  }

  set(): void {}
}
