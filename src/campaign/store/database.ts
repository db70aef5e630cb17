/**
 * The database file of a store: SQLite with a write-ahead log. Several campaigns can write to it while other
 * processes read it. A killed process leaves no incomplete data. Errors of SQLite are converted to one line
 * that says what to do.
 */
import { existsSync, linkSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { printable } from '../../base/printable.ts';
import { WhitewaterError, failure, usageError } from '../../io/exit.ts';
import { type CommandLine, packageCommandLine, shown } from '../../io/invocation.ts';
import { makeFolder } from '../../io/whole-file.ts';
import { copyStore } from './copy-store.ts';
import { APPLICATION_ID, SCHEMA, SCHEMA_VERSION } from './schema.ts';
import { loadSqlite } from './sqlite.ts';
import { copyError, LOCK_MS, needsWritePermission, storeError } from './store-error.ts';
import type * as Sqlite from '@photostructure/sqlite';

type Connection = Sqlite.DatabaseSyncInstance;

export const STORE_FILE = 'whitewater.db';

/** The maximum number of attempts to copy a store that keeps changing. */
const MOST_COPIES = 5;

export type Value = string | number | Uint8Array | null;

/** A statement that can be run many times. */
export interface Statement {
  run(...values: readonly Value[]): { readonly changes: number | bigint; readonly lastInsertRowid: number | bigint };
  /** Returns the first row, or undefined if there is none. */
  get(...values: readonly Value[]): unknown;
  all(...values: readonly Value[]): readonly unknown[];
  iterate(...values: readonly Value[]): Iterable<unknown>;
}

export class Database {
  readonly folder: string;
  readonly file: string;
  /** Creates the commands that error messages suggest. */
  readonly commandLine: CommandLine;
  private readonly connection: Connection;
  /**
   * All statements by their text. This keeps them alive as long as the database. An iterator over rows does
   * not keep its statement alive, and SQLite would read freed memory.
   */
  private readonly statements = new Map<string, Sqlite.StatementSyncInstance>();
  /** Whether this is a copy of the store, because the user has no write permission in its folder. */
  private isCopy = false;

  /**
   * Opens the store in a folder. `create` also creates it if it does not exist. `read` changes nothing, and
   * needs no write permission.
   */
  constructor(folder: string, mode: 'create' | 'write' | 'read', commandLine = packageCommandLine) {
    this.folder = folder;
    this.commandLine = commandLine;
    this.file = join(folder, STORE_FILE);
    neededSqlite();
    if (mode === 'create') {
      this.guard(() => {
        makeStore(this.file);
      });
    }
    if (!existsSync(this.file)) {
      throw usageError(
        `${printable(folder)}: contains no campaigns (${STORE_FILE} does not exist); ` +
          `to run one: ${commandLine('campaign', '--out', folder)}`,
      );
    }
    this.connection = this.guard(() => (mode === 'read' ? this.openToRead() : this.open(this.file)));
  }

  prepare(sql: string): Statement {
    const statement = this.statements.get(sql) ?? this.guard(() => this.connection.prepare(sql));
    this.statements.set(sql, statement);
    return {
      run: (...values) => this.guard(() => statement.run(...values)),
      get: (...values) => this.guard((): unknown => statement.get(...values)),
      all: (...values) => this.guard((): readonly unknown[] => statement.all(...values)),
      iterate: (...values) => this.guardRows(statement.iterate(...values)),
    };
  }

  /** Runs `body` in a transaction: all of its changes are stored, or none. */
  write<Result>(body: () => Result): Result {
    return this.transaction('BEGIN IMMEDIATE', body);
  }

  /** Runs `body` in a transaction, so that everything it reads is from the same moment. */
  read<Result>(body: () => Result): Result {
    return this.transaction('BEGIN', body);
  }

  close(): void {
    this.connection.close();
  }

  private transaction<Result>(begin: string, body: () => Result): Result {
    const { connection } = this;
    // A nested transaction becomes part of the outer one.
    if (connection.isTransaction) return body();
    return this.guard(() => {
      connection.exec(begin);
      try {
        const result = body();
        connection.exec('COMMIT');
        return result;
      } catch (error) {
        // After some errors, such as a full disk, SQLite has already rolled back.
        if (connection.isTransaction) connection.exec('ROLLBACK');
        throw error;
      }
    });
  }

  private open(path: string): Connection {
    const connection = connect(path, 'rw');
    try {
      this.checkOwner(connection);
      // Committed data survives the end of the process. After a power failure, the last commits can be
      // missing, but the file is never damaged.
      connection.exec('PRAGMA foreign_keys = ON; PRAGMA synchronous = NORMAL');
      return connection;
    } catch (error) {
      connection.close();
      throw error;
    }
  }

  private openToRead(): Connection {
    try {
      return this.open(this.file);
    } catch (error) {
      if (!needsWritePermission(error)) throw error;
    }
    this.isCopy = true;
    for (let i = 0; i < MOST_COPIES; i++) {
      const copy = copyStore(this.file);
      if (copy !== null) return this.open(copy);
    }
    throw failure(`${printable(shown(this.file))}: kept changing while it was being copied for reading; try again`);
  }

  private checkOwner(connection: Connection): void {
    const { file } = this;
    if (headerValue(connection, 'application_id') !== APPLICATION_ID) {
      throw usageError(
        `${printable(shown(file))}: is a database of another program; choose another folder with --out DIR`,
      );
    }
    const version = headerValue(connection, 'user_version');
    if (version > SCHEMA_VERSION) {
      throw usageError(
        `${printable(shown(file))}: was written by a later version of this program (format ${version}; ` +
          `this version supports up to ${SCHEMA_VERSION}); ` +
          'use that version, or choose another folder with --out DIR',
      );
    }
  }

  private *guardRows(rows: Iterable<unknown>): Iterable<unknown> {
    try {
      yield* rows;
    } catch (error) {
      throw this.converted(error);
    }
  }

  private guard<Result>(body: () => Result): Result {
    try {
      return body();
    } catch (error) {
      throw this.converted(error);
    }
  }

  /**
   * Converts an error to a message for the user. Errors without a code come neither from SQLite nor from the
   * operating system. They are bugs, and are not converted.
   */
  private converted(error: unknown): unknown {
    if (error instanceof WhitewaterError || !(error instanceof Error && 'code' in error)) return error;
    return this.isCopy ? copyError(this.file, error) : storeError(this.file, error);
  }
}

function neededSqlite(): typeof Sqlite {
  const loaded = loadSqlite();
  if (loaded.ok) return loaded.sqlite;
  throw failure(`this command needs stored campaigns, but ${loaded.reason}`);
}

/** Opens a database file. Uses a URL, because with a path SQLite would create a missing file. */
function connect(file: string, mode: 'rw' | 'rwc'): Connection {
  const { DatabaseSync } = neededSqlite();
  const url = pathToFileURL(resolve(file));
  url.search = `mode=${mode}`;
  return new DatabaseSync(url, { timeout: LOCK_MS });
}

function headerValue(connection: Connection, name: 'application_id' | 'user_version'): number {
  const row: unknown = connection.prepare(`PRAGMA ${name}`).get();
  return typeof row === 'object' && row !== null ? Number(Object.values(row)[0]) : 0;
}

/**
 * Creates the store under another name first, so that other processes never see an incomplete one. If two
 * processes create it at the same time, the first one wins. The store stays locked until the log of a deleted
 * store with the same name has been removed. Otherwise SQLite would apply that log to the new store.
 */
function makeStore(file: string): void {
  if (existsSync(file)) return;
  makeFolder(dirname(resolve(file)));
  const partial = `${file}.partial-${process.pid}`;
  rmSync(partial, { force: true });
  const connection = connect(partial, 'rwc');
  connection.exec(`PRAGMA locking_mode = EXCLUSIVE; ${SCHEMA}; PRAGMA application_id = ${APPLICATION_ID};
    PRAGMA user_version = ${SCHEMA_VERSION}; PRAGMA journal_mode = WAL`);
  const isLinked = link(partial, file);
  if (isLinked) removeLog(file);
  connection.close();
  // The disk does not support hard links.
  if (!isLinked && !existsSync(file)) {
    removeLog(file);
    renameSync(partial, file);
  }
  rmSync(partial, { force: true });
}

/** Returns false if the file already exists, or if the disk does not support hard links. */
function link(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch {
    return false;
  }
}

function removeLog(file: string): void {
  for (const suffix of ['-wal', '-shm']) rmSync(`${file}${suffix}`, { force: true });
}
