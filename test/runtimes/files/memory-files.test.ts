import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { FileError, type FileRecord, type Files, type OpenFlags } from '../../../src/runtimes/files/files.ts';
import { MemoryFiles } from '../../../src/runtimes/files/memory-files.ts';

/** Opened files are numbered in the order in which they were opened. */
type Operation =
  | { readonly type: 'open'; readonly path: string; readonly flags: OpenFlags }
  | { readonly type: 'close' | 'stat of'; readonly file: number }
  | { readonly type: 'read'; readonly file: number; readonly length: number; readonly position: number | null }
  | { readonly type: 'write'; readonly file: number; readonly bytes: Uint8Array; readonly position: number | null }
  | { readonly type: 'truncate'; readonly file: number; readonly size: number }
  | { readonly type: 'stat' | 'list' | 'make folder' | 'remove file' | 'remove folder'; readonly path: string }
  | { readonly type: 'rename'; readonly path: string; readonly to: string };

/** These never lead above the root. */
const path = fc
  .array(fc.constantFrom('a', 'a', 'b', 'b', 'c', '.', '..', ''), { minLength: 1, maxLength: 4 })
  .filter((names) => {
    let depth = 0;
    return names.every((name) => (depth += name === '..' ? -1 : name === '' || name === '.' ? 0 : 1) >= 0);
  })
  .map((names) => `/${names.join('/')}`);
/** What a program can create, remove or rename. */
const namedPath = path.filter((text) => /[abc]\/*$/.test(text));
const filePath = namedPath.filter((text) => !text.endsWith('/'));
const flags = fc
  .record({
    read: fc.boolean(),
    write: fc.boolean(),
    append: fc.boolean(),
    create: fc.boolean(),
    exclusive: fc.boolean(),
    truncate: fc.boolean(),
  })
  .map((drawn): OpenFlags => ({
    ...drawn,
    // POSIX does not define the other combinations.
    read: drawn.read || !drawn.write,
    exclusive: drawn.exclusive && drawn.create,
    truncate: drawn.truncate && drawn.write,
  }));
const file = fc.nat(5);
const position = fc.option(fc.nat(200));
const bytes = fc.uint8Array({ maxLength: 100 });
const operation: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ type: fc.constant('open' as const), path: filePath, flags }) },
  fc.record({ type: fc.constant('open' as const), path, flags: fc.constant({ read: true, write: false }) }),
  { weight: 4, arbitrary: fc.record({ type: fc.constant('write' as const), file, bytes, position }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('read' as const),
      file,
      length: fc.integer({ min: 1, max: 300 }),
      position,
    }),
  },
  fc.record({ type: fc.constantFrom('close' as const, 'stat of' as const), file }),
  fc.record({ type: fc.constant('truncate' as const), file, size: fc.nat(200) }),
  fc.record({ type: fc.constantFrom('stat' as const, 'list' as const), path }),
  { weight: 2, arbitrary: fc.record({ type: fc.constant('make folder' as const), path: namedPath }) },
  fc.record({ type: fc.constantFrom('remove file' as const, 'remove folder' as const), path: namedPath }),
  { weight: 2, arbitrary: fc.record({ type: fc.constant('rename' as const), path: namedPath, to: namedPath }) },
);
const operations = fc.array(operation, { maxLength: 40 });

describe('files in memory', () => {
  // Other systems return other errors.
  test.skipIf(process.platform !== 'linux')('give the same results and errors as files on Linux', () => {
    fc.assert(fc.property(operations, comparedWithDisk), { numRuns: 300 });
  });

  test.prop([operations, operations, fc.nat()], { numRuns: 500 })(
    'are the same after a restart with all records, and can continue after any of them',
    (before, after, drawn) => {
      const original = new MemoryFiles([]);
      const records = run(original, before);
      expect(described(new MemoryFiles(records))).toEqual(described(original));

      const durable = records.slice(0, drawn % (records.length + 1));
      const restarted = new MemoryFiles(durable);
      const later = run(restarted, after);
      expect(described(new MemoryFiles([...durable, ...later]))).toEqual(described(restarted));
    },
  );

  test.prop([operations, fc.infiniteStream(fc.boolean())])(
    'can restart without some of the writes',
    (steps, isDurable) => {
      const records = run(new MemoryFiles([]), steps);
      const durable = records.filter(({ type }) => (type !== 'write' && type !== 'truncate') || isDurable.next().value);
      expect(() => new MemoryFiles(durable)).not.toThrow();
    },
  );

  test('stay usable after they were removed, until they are closed', () => {
    const files = new MemoryFiles([]);
    const opened = files.open('log', { read: true, write: true, create: true });
    files.remove('log', 'file');
    files.takeRecords();
    files.write(opened, Uint8Array.of(1, 2), null);
    const target = new Uint8Array(2);
    expect([files.read(opened, target, 0), ...target]).toEqual([2, 1, 2]);
    expect(files.takeRecords()).toEqual([]);
    files.close(opened);
    expect(() => files.statOf(opened)).toThrow(new FileError('EBADF'));
  });

  test('keep what was written when the program changes its buffer', () => {
    const files = new MemoryFiles([]);
    const buffer = Uint8Array.of(7);
    files.write(files.open('a', { read: false, write: true, create: true }), buffer, null);
    buffer.fill(0);
    expect(contents(new MemoryFiles(files.takeRecords()), '/')).toEqual([['/a', '07']]);
  });

  test('keep the folders that a path names as . or ..', () => {
    const files = new MemoryFiles([]);
    files.makeFolder('a');
    for (const name of ['/', 'a/.', 'a/..']) {
      expect(() => files.remove(name, 'folder'), name).toThrow(new FileError('EINVAL'));
      expect(() => files.rename(name, 'b'), name).toThrow(new FileError('EINVAL'));
      expect(() => files.makeFolder(name), name).toThrow(new FileError('EEXIST'));
    }
    expect(files.list('a/../.')).toEqual(['a']);
  });

  test('can have a folder from the start, which is not in the records', () => {
    const files = new MemoryFiles([], 'tmp');
    expect(files.list('/')).toEqual(['tmp']);
    files.open('/tmp/a', { read: false, write: true, create: true });
    expect(files.recordCount).toBe(1);
    expect(new MemoryFiles(files.takeRecords(), 'tmp').list('/tmp')).toEqual(['a']);
  });

  test('reject sizes and paths that no system accepts', () => {
    const files = new MemoryFiles([]);
    const opened = files.open('a', { read: true, write: true, create: true });
    expect(() => files.write(opened, Uint8Array.of(1), 2 ** 40)).toThrow(new FileError('EFBIG'));
    expect(() => files.truncate(opened, 2 ** 40)).toThrow(new FileError('EFBIG'));
    expect(() => files.truncate(opened, -1)).toThrow(new FileError('EINVAL'));
    expect(() => files.read(opened, new Uint8Array(1), 0.5)).toThrow(new FileError('EINVAL'));
    expect(() => files.stat('')).toThrow(new FileError('ENOENT'));
    expect(() => files.stat('a\0')).toThrow(new FileError('EINVAL'));
    expect(files.stat('/../../a').size).toBe(0);
  });
});

function comparedWithDisk(steps: readonly Operation[]): void {
  const root = mkdtempSync(join(tmpdir(), 'whitewater-files-'));
  const [memory, disk] = [new MemoryFiles([]), new DiskFiles(root)];
  try {
    const [inMemory, onDisk]: [number[], number[]] = [[], []];
    for (const step of steps) {
      expect(perform(memory, step, inMemory), step.type).toEqual(perform(disk, step, onDisk));
    }
    expect(contents(memory, '/')).toEqual(contents(disk, '/'));
  } finally {
    disk.closeAll();
    rmSync(root, { recursive: true });
  }
}

function run(files: MemoryFiles, steps: readonly Operation[]): readonly FileRecord[] {
  const opened: number[] = [];
  for (const step of steps) perform(files, step, opened);
  return files.takeRecords();
}

/** Returns the result, or the code of the error. */
function perform(files: Files, step: Operation, opened: number[]): unknown {
  const descriptor = 'file' in step ? (opened[step.file] ?? 1000) : 1000;
  try {
    switch (step.type) {
      case 'open':
        return opened.push(files.open(step.path, step.flags));
      case 'close':
        files.close(descriptor);
        return null;
      case 'stat of':
        return { ...files.statOf(descriptor), inode: 0 };
      case 'read': {
        const target = new Uint8Array(step.length);
        return [files.read(descriptor, target, step.position), target];
      }
      case 'write':
        files.write(descriptor, step.bytes, step.position);
        return null;
      case 'truncate':
        files.truncate(descriptor, step.size);
        return null;
      case 'stat':
        return { ...files.stat(step.path), inode: 0 };
      case 'list':
        return files.list(step.path);
      case 'make folder':
        files.makeFolder(step.path);
        return null;
      case 'remove file':
        files.remove(step.path, 'file');
        return null;
      case 'remove folder':
        files.remove(step.path, 'folder');
        return null;
      case 'rename':
        files.rename(step.path, step.to);
        return null;
    }
  } catch (error) {
    if (error instanceof Error && 'code' in error) return error.code;
    throw error;
  }
}

/** All files with their contents, and all folders. */
function contents(files: Files, folder: string): readonly (readonly [string, string])[] {
  return files.list(folder).flatMap((name) => {
    const inside = `${folder}${name}`;
    const { type, size } = files.stat(inside);
    if (type === 'folder') return [[inside, 'folder'] as const, ...contents(files, `${inside}/`)];
    const bytes = new Uint8Array(size);
    const opened = files.open(inside, { read: true, write: false });
    files.read(opened, bytes, 0);
    files.close(opened);
    return [[inside, Buffer.from(bytes).toString('hex')] as const];
  });
}

function described(files: Files): unknown {
  const all = contents(files, '/');
  return all.map(([name, bytes]) => [name, bytes, files.stat(name).inode]);
}

/** The same interface, for the files in a folder of this machine. */
class DiskFiles implements Files {
  readonly #root: string;
  readonly #opened = new Set<number>();

  constructor(root: string) {
    this.#root = root;
  }

  closeAll(): void {
    for (const descriptor of this.#opened) closeSync(descriptor);
  }

  open(name: string, { read, write, append, create, exclusive, truncate }: OpenFlags): number {
    const mode = read && write ? constants.O_RDWR : write ? constants.O_WRONLY : constants.O_RDONLY;
    const descriptor = openSync(
      this.#root + name,
      mode |
        (append === true ? constants.O_APPEND : 0) |
        (create === true ? constants.O_CREAT : 0) |
        (exclusive === true ? constants.O_EXCL : 0) |
        (truncate === true ? constants.O_TRUNC : 0),
    );
    this.#opened.add(descriptor);
    return descriptor;
  }

  close(descriptor: number): void {
    closeSync(descriptor);
    this.#opened.delete(descriptor);
  }

  read(descriptor: number, target: Uint8Array, at: number | null): number {
    return readSync(descriptor, target, 0, target.length, at);
  }

  write(descriptor: number, bytes: Uint8Array, at: number | null): void {
    writeSync(descriptor, bytes, 0, bytes.length, at);
  }

  truncate(descriptor: number, size: number): void {
    ftruncateSync(descriptor, size);
  }

  stat(name: string): ReturnType<Files['stat']> {
    return statOfDisk(statSync(this.#root + name));
  }

  statOf(descriptor: number): ReturnType<Files['stat']> {
    return statOfDisk(fstatSync(descriptor));
  }

  list(name: string): readonly string[] {
    return readdirSync(this.#root + name).sort();
  }

  makeFolder(name: string): void {
    mkdirSync(this.#root + name);
  }

  remove(name: string, type: 'file' | 'folder'): void {
    if (type === 'file') unlinkSync(this.#root + name);
    else rmdirSync(this.#root + name);
  }

  rename(from: string, to: string): void {
    renameSync(this.#root + from, this.#root + to);
  }
}

function statOfDisk(stat: ReturnType<typeof statSync> & object): ReturnType<Files['stat']> {
  const isFolder = stat.isDirectory();
  return { type: isFolder ? 'folder' : 'file', size: isFolder ? 0 : Number(stat.size), inode: Number(stat.ino) };
}
