/**
 * The files of a virtual machine, in memory. Every change is also a record, so that a node can restart with the changes
 * that were durable when it crashed.
 */

/** The names of POSIX. */
export type FileErrorCode = 'EBADF' | 'EEXIST' | 'EFBIG' | 'EINVAL' | 'EISDIR' | 'ENOENT' | 'ENOTDIR' | 'ENOTEMPTY';

export class FileError extends Error {
  override readonly name = 'FileError';
  readonly code: FileErrorCode;

  constructor(code: FileErrorCode) {
    super(code);
    this.code = code;
  }
}

export interface OpenFlags {
  readonly read: boolean;
  readonly write: boolean;
  /** All writes go to the end. */
  readonly append?: boolean;
  readonly create?: boolean;
  /** With `create`: the file must not exist. */
  readonly exclusive?: boolean;
  readonly truncate?: boolean;
}

export interface FileStat {
  readonly type: 'file' | 'folder';
  readonly size: number;
  /** Unique among the files of the machine. */
  readonly inode: number;
}

/**
 * One change. Folders and files are named by their inodes, so that a file can be written after it was renamed. The root
 * has the inode 1.
 */
export type FileRecord =
  | {
      readonly type: 'create';
      readonly folder: number;
      readonly name: string;
      readonly inode: number;
      readonly isFolder: boolean;
    }
  | { readonly type: 'write'; readonly inode: number; readonly at: number; readonly bytes: Uint8Array }
  | { readonly type: 'truncate'; readonly inode: number; readonly size: number }
  | { readonly type: 'remove'; readonly folder: number; readonly name: string }
  | {
      readonly type: 'rename';
      readonly folder: number;
      readonly name: string;
      readonly toFolder: number;
      readonly toName: string;
    };

/**
 * Paths are absolute, or relative to the root. All methods throw a `FileError` if they fail, and then change nothing. A
 * file that is removed while it is open can be used until it is closed.
 */
export interface Files {
  /** Returns a file descriptor from 3. A folder can be opened too, but only for `statOf` and `close`. */
  open(path: string, flags: OpenFlags): number;
  close(descriptor: number): void;
  /**
   * Reads into `target` from `position`, or from the current position, which then advances. Returns the number of
   * bytes; 0 at the end.
   */
  read(descriptor: number, target: Uint8Array, position: number | null): number;
  /**
   * Writes all bytes at `position`, or at the current position, which then advances. A gap before them is filled with
   * zeros.
   */
  write(descriptor: number, bytes: Uint8Array, position: number | null): void;
  /** Shortens the file, or fills it with zeros up to `size`. */
  truncate(descriptor: number, size: number): void;
  stat(path: string): FileStat;
  statOf(descriptor: number): FileStat;
  /** The names in a folder, in alphabetical order. */
  list(path: string): readonly string[];
  makeFolder(path: string): void;
  /** Removes a file or an empty folder. */
  remove(path: string, type: FileStat['type']): void;
  /** Replaces the target if it is a file, or an empty folder that a folder replaces. */
  rename(from: string, to: string): void;
}
