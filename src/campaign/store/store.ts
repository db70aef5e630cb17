/**
 * The store of a folder, with all campaigns that were run there. It creates campaigns, reads them, and
 * transfers them to the process that continues them.
 */
import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { printable } from '../../base/printable.ts';
import { type WhitewaterError, usageError } from '../../io/exit.ts';
import { type CommandLine, shown } from '../../io/invocation.ts';
import { programVersion } from '../../run/version.ts';
import type { System } from '../../system-interface/system.ts';
import type { KeptPlan } from '../guidance/corpus.ts';
import { CampaignFold } from '../results/fold.ts';
import { CampaignWriter } from './campaign-writer.ts';
import { Database, type Statement } from './database.ts';
import { type RoundOf, Series } from './series.ts';
import type { StoredSettings } from './settings.ts';
import {
  type CampaignRow,
  readCampaign,
  readCorpus,
  type Reading,
  readRow,
  readRows,
  type StoredCampaign,
  type StoredShrunk,
} from './stored-campaign.ts';

/** A campaign without an update for this time is not running. A running campaign is updated every second. */
const SILENT_MS = 3000;
const LOOK_MS = 250;

function thisProcess(): string {
  return `${hostname()} ${process.pid}`;
}

/**
 * Whether a process may be running this campaign. It can be this one, because a script can run several campaigns. If
 * the process is on this machine, its id is checked too. The id may belong to a different program by now.
 */
function mayRun({ status, owner, updated }: CampaignRow): boolean {
  if (status !== 'running' || Date.now() - Date.parse(updated) > SILENT_MS) return false;
  const [host, number] = owner.split(' ');
  if (host !== hostname()) return true;
  try {
    process.kill(Number(number), 0);
    return true;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}

/** The number of seeds that are run again to check whether seeds still stand for the same runs. */
const FIRST_OUTCOMES = 5;

/** Matches any row of the tables that `join` copies. */
const rowSchema = z.record(z.string(), z.union([z.string(), z.number(), z.instanceof(Uint8Array), z.null()]));

/** A campaign and its store. */
export interface StoredPart {
  readonly store: Store;
  readonly id: number;
}

/** The combined results of several campaigns. */
export interface JoinedCampaign {
  readonly fold: CampaignFold;
  /** Whether the first violation ended the last campaign. */
  readonly stopped: boolean;
  readonly shrunk: ReadonlyMap<string, StoredShrunk>;
  readonly wallSeconds: number;
  readonly wallSecondsShrinking: number;
}

export class Store {
  private readonly database: Database;

  /** `create` also creates a missing store. `read` changes nothing. Throws if the store cannot be used. */
  constructor(folder: string, mode: 'create' | 'write' | 'read', commandLine?: CommandLine) {
    this.database = new Database(folder, mode, commandLine);
  }

  get folder(): string {
    return this.database.folder;
  }

  get file(): string {
    return this.database.file;
  }

  /** Returns all campaigns in the order in which they were started. */
  rows(): readonly CampaignRow[] {
    return readRows(this.database);
  }

  /** Throws if there is no campaign with this number. */
  row(id: number): CampaignRow {
    return readRow(this.database, id);
  }

  /** Reads a campaign with its results. Throws if there is no campaign with this number. */
  read(id: number, how: Reading = {}): StoredCampaign {
    return readCampaign(this.database, id, how);
  }

  /** Returns the number of the latest campaign. */
  last(): number {
    const row = this.rows().at(-1);
    if (row === undefined) throw usageError(`${printable(shown(this.file))}: contains no campaigns yet`);
    return row.id;
  }

  /** Returns the first completed seeds with the digests of their runs. */
  firstOutcomes(id: number): readonly { readonly seed: number; readonly digest: string }[] {
    const sql = 'SELECT seed, digest FROM outcomes WHERE campaign = ? AND digest IS NOT NULL ORDER BY seed LIMIT ?';
    return z
      .array(z.object({ seed: z.int(), digest: z.string() }))
      .parse(this.database.read(() => this.database.prepare(sql).all(id, FIRST_OUTCOMES)));
  }

  series(name: string): Series {
    return new Series(this.database, name);
  }

  /**
   * Deletes most data of a completed round, so that the store of an endless campaign stays small. The
   * results, the failing seeds and the first few seeds remain.
   */
  thin(id: number): void {
    const { database } = this;
    database.write(() => {
      database
        .prepare(
          `DELETE FROM outcomes WHERE campaign = ? AND verdict = 'passed'
        AND seed >= (SELECT first_seed + ${FIRST_OUTCOMES} FROM campaigns WHERE id = campaign)`,
        )
        .run(id);
      database.prepare('DELETE FROM situations WHERE campaign = ?').run(id);
      database.prepare('DELETE FROM corpus WHERE campaign = ?').run(id);
    });
  }

  /** Creates a campaign. `round` is given if it is part of an endless campaign. */
  begin(settings: StoredSettings, round?: RoundOf): CampaignWriter {
    const { database } = this;
    const {
      from,
      setup: { system, profile, mutant },
    } = settings;
    const now = new Date().toISOString();
    const { lastInsertRowid } = database.write(() =>
      database
        .prepare(
          `INSERT INTO campaigns (started, updated, status, owner, program_version, system, profile, mutant, settings,
        first_seed, series, generation)
      VALUES (?, ?, 'running', ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
        )
        .run(
          now,
          now,
          thisProcess(),
          programVersion,
          system,
          profile,
          mutant,
          JSON.stringify(settings),
          from,
          round?.series ?? null,
          round?.generation ?? null,
        ),
    );
    return new CampaignWriter(database, Number(lastInsertRowid), 0, new CampaignFold(from).state(), []);
  }

  /**
   * Stores a campaign that was merged from others, which can be in other stores. Uses a single transaction.
   * Returns the number of the campaign.
   */
  join(settings: StoredSettings, parts: readonly StoredPart[], joined: JoinedCampaign): number {
    return this.database.write(() => {
      const writer = this.begin(settings);
      for (const { store, id } of parts) {
        this.copy(store, 'outcomes', id, writer.id);
        this.copy(store, 'situations', id, writer.id);
      }
      const { fold, stopped, shrunk, wallSeconds, wallSecondsShrinking } = joined;
      writer.commit(fold, { seedsOver: true, stopped, wallSeconds });
      for (const [signature, small] of shrunk) writer.shrunk(signature, small);
      writer.end('ended', wallSecondsShrinking, null);
      return writer.id;
    });
  }

  /** Copies the rows of a campaign. The first column of these tables is the number of the campaign. */
  private copy(store: Store, table: string, from: number, to: number): void {
    const rows = store.database.prepare(`SELECT * FROM ${table} WHERE campaign = ?`);
    let insert: Statement | undefined;
    for (const row of rows.iterate(from)) {
      const [, ...columns] = Object.values(rowSchema.parse(row));
      insert ??= this.database.prepare(`INSERT INTO ${table} VALUES (?${', ?'.repeat(columns.length)})`);
      insert.run(to, ...columns);
    }
  }

  /** Throws if another process is running the campaign. This can take a few seconds. */
  async refuseRunning(id: number): Promise<void> {
    const row = this.row(id);
    if (!mayRun(row)) return;
    for (let waitedMs = 0; waitedMs < SILENT_MS; waitedMs += LOOK_MS) {
      if (this.row(id).updated !== row.updated) throw this.isRunning(id);
      await sleep(LOOK_MS);
    }
  }

  /**
   * Lets this process continue a campaign. Its previous process can no longer write to it. Throws if the
   * campaign has changed since it was read.
   */
  takeOver({ row, fold }: StoredCampaign, corpus: readonly KeptPlan[]): CampaignWriter {
    const { database } = this;
    const { id, writer, updated } = row;
    const { changes } = database.write(() =>
      database
        .prepare(
          `UPDATE campaigns SET writer = writer + 1, owner = ?, status = 'running', error = NULL
      WHERE id = ? AND writer = ? AND updated = ?`,
        )
        .run(thisProcess(), id, writer, updated),
    );
    if (changes === 0) throw this.isRunning(id);
    return new CampaignWriter(database, id, writer + 1, fold.state(), corpus);
  }

  private isRunning(id: number): WhitewaterError {
    return usageError(
      `another process is running campaign ${id} of ${printable(shown(this.file))}; ` +
        'wait until it has finished, or stop it',
    );
  }

  /** Returns the saved plans of a guided campaign. */
  corpus(row: CampaignRow, systems: readonly System[]): readonly KeptPlan[] {
    return readCorpus(this.database, row, systems);
  }

  close(): void {
    this.database.close();
  }
}
