/**
 * The folders and files behind `MemoryFiles`, and what each record changes in them. Operations and restarts both apply
 * records here, so that they give the same files. The checks that a program expects are in `memory-files.ts`.
 */
import { assert, present, unreachable } from '../../base/assert.ts';
import type { FileRecord } from './files.ts';

export interface FileNode {
  readonly type: 'file';
  readonly inode: number;
  /**
   * Has room for later writes. Bytes from `size` on are 0, and so are those between the end of the array and `size`.
   */
  bytes: Uint8Array;
  size: number;
  /** False after the file was removed. An open descriptor can still use it, but a restart can't bring it back. */
  isLinked: boolean;
}

export interface FolderNode {
  readonly type: 'folder';
  readonly inode: number;
  readonly entries: Map<string, TreeNode>;
  /** Null for the root. */
  parent: FolderNode | null;
}

export type TreeNode = FileNode | FolderNode;

const rootInode = 1;
/** Of the folder that exists from the start. */
const firstFolderInode = 0;
const newFileCapacity = 64;

export class FileTree {
  readonly root = folderNode(rootInode, null);
  /** Without the files that were removed. */
  private readonly nodes = new Map<number, TreeNode>([[rootInode, this.root]]);
  private lastInode = rootInode;

  /** No record creates the folder `firstFolder`. Null: there is none. */
  constructor(firstFolder: string | null) {
    if (firstFolder === null) return;
    const folder = folderNode(firstFolderInode, this.root);
    this.root.entries.set(firstFolder, folder);
    this.nodes.set(firstFolderInode, folder);
  }

  /** For the next file that is created. */
  get nextInode(): number {
    return this.lastInode + 1;
  }

  /** Records must come in the order in which they were made. Writes and truncations may be missing. */
  apply(record: FileRecord): void {
    switch (record.type) {
      case 'create':
        this.create(this.folder(record.folder), record);
        return;
      case 'write':
        writeBytes(this.file(record.inode), record.at, record.bytes);
        return;
      case 'truncate':
        resize(this.file(record.inode), record.size);
        return;
      case 'remove':
        this.remove(this.folder(record.folder), record.name);
        return;
      case 'rename':
        this.rename(this.folder(record.folder), this.folder(record.toFolder), record);
        return;
      default:
        unreachable(record);
    }
  }

  private create(folder: FolderNode, record: FileRecord & { readonly type: 'create' }): void {
    const { name, inode, isFolder } = record;
    assert(!folder.entries.has(name), 'a new file has a free name', name);
    assert(inode > this.lastInode, 'a new file has a new inode', inode, this.lastInode);
    const node = isFolder ? folderNode(inode, folder) : fileNode(inode);
    folder.entries.set(name, node);
    this.nodes.set(inode, node);
    this.lastInode = inode;
  }

  private remove(folder: FolderNode, name: string): void {
    const node = present(folder.entries.get(name), 'a removed file exists');
    folder.entries.delete(name);
    this.nodes.delete(node.inode);
    if (node.type === 'file') node.isLinked = false;
  }

  private rename(from: FolderNode, to: FolderNode, names: { readonly name: string; readonly toName: string }): void {
    const node = present(from.entries.get(names.name), 'a renamed file exists');
    if (to.entries.has(names.toName)) this.remove(to, names.toName);
    from.entries.delete(names.name);
    to.entries.set(names.toName, node);
    if (node.type === 'folder') node.parent = to;
  }

  private folder(inode: number): FolderNode {
    const node = this.nodes.get(inode);
    assert(node?.type === 'folder', 'a record names an existing folder', inode);
    return node;
  }

  private file(inode: number): FileNode {
    const node = this.nodes.get(inode);
    assert(node?.type === 'file', 'a record names an existing file', inode);
    return node;
  }
}

/** Grows the array by doubling, so that appending to a log costs only the appended bytes. */
export function writeBytes(file: FileNode, at: number, bytes: Uint8Array): void {
  const end = at + bytes.length;
  if (end > file.bytes.length) {
    const grown = new Uint8Array(Math.max(end, 2 * file.bytes.length, newFileCapacity));
    grown.set(file.bytes);
    file.bytes = grown;
  }
  file.bytes.set(bytes, at);
  file.size = Math.max(file.size, end);
}

/** A larger file ends with zeros, for which no memory is needed yet. */
export function resize(file: FileNode, size: number): void {
  if (size === 0) file.bytes = new Uint8Array(0);
  else file.bytes.fill(0, size);
  file.size = size;
}

function fileNode(inode: number): FileNode {
  return { type: 'file', inode, bytes: new Uint8Array(0), size: 0, isLinked: true };
}

function folderNode(inode: number, parent: FolderNode | null): FolderNode {
  return { type: 'folder', inode, entries: new Map(), parent };
}
