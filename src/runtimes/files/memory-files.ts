/**
 * The files of a virtual machine. They fail in the same cases, and with the same errors, as those of Linux. A restart
 * passes the records that were durable to the constructor.
 */
import { assert } from '../../base/assert.ts';
import { type FileNode, FileTree, type FolderNode, resize, type TreeNode, writeBytes } from './file-tree.ts';
import { FileError, type FileRecord, type Files, type FileStat, type OpenFlags } from './files.ts';

const firstDescriptor = 3;
const fileSizeMaxBytes = 0x4000_0000;

interface Descriptor {
  readonly node: TreeNode;
  readonly flags: OpenFlags;
  position: number;
}

/** Where a path leads. */
interface Place {
  readonly folder: FolderNode;
  /** Null: the path ends with `.` or `..`, or is the root. Such a folder can't be created, removed or renamed. */
  readonly name: string | null;
  readonly node: TreeNode | undefined;
  /** The path ends with a slash. */
  readonly isFolderPath: boolean;
}

export class MemoryFiles implements Files {
  private readonly tree: FileTree;
  private readonly descriptors = new Map<number, Descriptor>();
  private nextDescriptor = firstDescriptor;
  private records: FileRecord[] = [];

  /** The folder `firstFolder` exists from the start, and is in no record. Null: the root is empty. */
  constructor(records: readonly FileRecord[], firstFolder: string | null = null) {
    this.tree = new FileTree(firstFolder);
    for (const record of records) this.tree.apply(record);
  }

  /** How many changes there were since the last call of `takeRecords`. */
  get recordCount(): number {
    return this.records.length;
  }

  /** Returns the changes since the last call, in order. Those of the constructor are not among them. */
  takeRecords(): readonly FileRecord[] {
    const records = this.records;
    this.records = [];
    return records;
  }

  open(path: string, flags: OpenFlags): number {
    const place = this.locate(path);
    const node = place.node === undefined ? this.createFile(place, flags) : existingNode(place);
    if (place.node !== undefined) checkExisting(node, flags);
    if (node.type === 'file' && flags.truncate === true) this.resize(node, 0);
    const descriptor = this.nextDescriptor++;
    this.descriptors.set(descriptor, { node, flags, position: 0 });
    return descriptor;
  }

  close(descriptor: number): void {
    if (!this.descriptors.delete(descriptor)) throw new FileError('EBADF');
  }

  read(descriptor: number, target: Uint8Array, position: number | null): number {
    const opened = this.opened(descriptor);
    if (!opened.flags.read) throw new FileError('EBADF');
    const { node } = opened;
    if (node.type === 'folder') throw new FileError('EISDIR');
    const from = checkedSize(position ?? opened.position);
    const length = Math.max(0, Math.min(target.length, node.size - from));
    const stored = node.bytes.subarray(from, from + length);
    target.set(stored);
    target.fill(0, stored.length, length);
    if (position === null) opened.position += length;
    return length;
  }

  write(descriptor: number, bytes: Uint8Array, position: number | null): void {
    const opened = this.opened(descriptor);
    const { node, flags } = opened;
    if (!flags.write || node.type === 'folder') throw new FileError('EBADF');
    const at = flags.append === true ? node.size : checkedSize(position ?? opened.position);
    if (at + bytes.length > fileSizeMaxBytes) throw new FileError('EFBIG');
    if (bytes.length === 0) return;
    if (position === null) opened.position = at + bytes.length;
    writeBytes(node, at, bytes);
    if (node.isLinked) this.records.push({ type: 'write', inode: node.inode, at, bytes: bytes.slice() });
  }

  truncate(descriptor: number, size: number): void {
    const { node, flags } = this.opened(descriptor);
    if (!flags.write || node.type === 'folder') throw new FileError('EINVAL');
    if (checkedSize(size) > fileSizeMaxBytes) throw new FileError('EFBIG');
    this.resize(node, size);
  }

  stat(path: string): FileStat {
    return statOfNode(this.existing(path));
  }

  statOf(descriptor: number): FileStat {
    return statOfNode(this.opened(descriptor).node);
  }

  list(path: string): readonly string[] {
    const node = this.existing(path);
    if (node.type === 'file') throw new FileError('ENOTDIR');
    return [...node.entries.keys()].sort();
  }

  makeFolder(path: string): void {
    const { folder, name, node } = this.locate(path);
    if (node !== undefined || name === null) throw new FileError('EEXIST');
    this.change({ type: 'create', folder: folder.inode, name, inode: this.tree.nextInode, isFolder: true });
  }

  remove(path: string, type: FileStat['type']): void {
    const place = this.locate(path);
    const { folder, name } = place;
    const node = existingNode(place);
    if (node.type !== type) throw new FileError(type === 'file' ? 'EISDIR' : 'ENOTDIR');
    if (name === null) throw new FileError('EINVAL');
    if (node.type === 'folder' && node.entries.size > 0) throw new FileError('ENOTEMPTY');
    this.change({ type: 'remove', folder: folder.inode, name });
  }

  rename(from: string, to: string): void {
    const source = this.locate(from);
    const target = this.locate(to);
    if (source.name === null || target.name === null) throw new FileError('EINVAL');
    const node = existingNode(source);
    checkReplacement(node, target);
    if (node === target.node) return;
    this.change({
      type: 'rename',
      folder: source.folder.inode,
      name: source.name,
      toFolder: target.folder.inode,
      toName: target.name,
    });
  }

  private createFile({ folder, name, isFolderPath }: Place, flags: OpenFlags): FileNode {
    if (flags.create !== true || name === null) throw new FileError('ENOENT');
    if (isFolderPath) throw new FileError('EISDIR');
    this.change({ type: 'create', folder: folder.inode, name, inode: this.tree.nextInode, isFolder: false });
    const node = folder.entries.get(name);
    assert(node?.type === 'file', 'a new file is a file', name);
    return node;
  }

  private resize(file: FileNode, size: number): void {
    if (file.size === size) return;
    resize(file, size);
    if (file.isLinked) this.records.push({ type: 'truncate', inode: file.inode, size });
  }

  private change(record: FileRecord): void {
    this.tree.apply(record);
    this.records.push(record);
  }

  private opened(descriptor: number): Descriptor {
    const opened = this.descriptors.get(descriptor);
    if (opened === undefined) throw new FileError('EBADF');
    return opened;
  }

  private existing(path: string): TreeNode {
    return existingNode(this.locate(path));
  }

  private locate(path: string): Place {
    if (path === '') throw new FileError('ENOENT');
    if (path.includes('\0')) throw new FileError('EINVAL');
    const names = path.split('/').filter((name) => name !== '');
    const isFolderPath = path.endsWith('/');
    const last = names.pop();
    let folder = this.tree.root;
    for (const name of names) folder = enter(folder, name);
    if (last === undefined || last === '.' || last === '..') {
      return { folder, name: null, node: enter(folder, last ?? '.'), isFolderPath: true };
    }
    return { folder, name: last, node: folder.entries.get(last), isFolderPath };
  }
}

function enter(folder: FolderNode, name: string): FolderNode {
  if (name === '.') return folder;
  if (name === '..') return folder.parent ?? folder;
  const node = folder.entries.get(name);
  if (node === undefined) throw new FileError('ENOENT');
  if (node.type === 'file') throw new FileError('ENOTDIR');
  return node;
}

function existingNode({ node, isFolderPath }: Place): TreeNode {
  if (node === undefined) throw new FileError('ENOENT');
  if (isFolderPath && node.type === 'file') throw new FileError('ENOTDIR');
  return node;
}

function checkExisting(node: TreeNode, flags: OpenFlags): void {
  if (flags.create === true && flags.exclusive === true) throw new FileError('EEXIST');
  const needsFile = flags.write || flags.create === true || flags.truncate === true;
  if (node.type === 'folder' && needsFile) throw new FileError('EISDIR');
}

function checkReplacement(node: TreeNode, target: Place): void {
  const replaced = target.node;
  if (node.type === 'file') {
    if (target.isFolderPath) throw new FileError('ENOTDIR');
    if (replaced?.type === 'folder') throw new FileError('EISDIR');
    return;
  }
  if (replaced === node) return;
  for (let folder: FolderNode | null = target.folder; folder !== null; folder = folder.parent) {
    if (folder === node) throw new FileError('EINVAL');
  }
  if (replaced?.type === 'file') throw new FileError('ENOTDIR');
  if (replaced?.type === 'folder' && replaced.entries.size > 0) throw new FileError('ENOTEMPTY');
}

function statOfNode(node: TreeNode): FileStat {
  return { type: node.type, size: node.type === 'file' ? node.size : 0, inode: node.inode };
}

function checkedSize(size: number): number {
  if (!Number.isSafeInteger(size) || size < 0) throw new FileError('EINVAL');
  return size;
}
