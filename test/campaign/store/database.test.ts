// The file of a store: who can open it, and what a reader without write permission sees.

import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { DatabaseSync } from '@photostructure/sqlite';
import { describe, expect, test } from 'vitest';
import { copyStore } from '../../../src/campaign/store/copy-store.ts';
import { Database } from '../../../src/campaign/store/database.ts';
import { root } from '../../cli/program.ts';
import { folder } from '../../support/folder.ts';

const PLANS = "INSERT INTO corpus VALUES (1, ?, ?, '', 0)";

/** A store with one campaign. */
function newStore(path = folder()): Database {
  const database = new Database(path, 'create');
  database
    .prepare(
      `INSERT INTO campaigns (started, updated, status, owner, program_version, system, profile, settings, first_seed)
    VALUES ('', '', 'ended', '', '', '', '', '{}', 0)`,
    )
    .run();
  return database;
}

/** The same store in another folder, as the last process that used it would leave it. */
function closed({ file }: Database): string {
  const database = new DatabaseSync(file);
  database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  database.close();
  const copy = join(folder(), 'whitewater.db');
  copyFileSync(file, copy);
  return copy;
}

function count(path: string): unknown {
  const database = new Database(path, 'read');
  return database.read(() => database.prepare('SELECT count(*) AS plans FROM corpus').get());
}

describe('a transaction', () => {
  test('stores all of its changes or none, with those of the transactions within it', () => {
    const database = newStore();
    const plan = database.prepare(PLANS);
    database.write(() => {
      database.write(() => plan.run(1, ''));
    });
    expect(() =>
      database.write(() => {
        database.write(() => plan.run(2, ''));
        throw new Error('stop');
      }),
    ).toThrow(/^stop$/);
    expect(database.prepare('SELECT run FROM corpus').all()).toMatchObject([{ run: 1 }]);
  });

  test('that reads sees no change that is made meanwhile', () => {
    const database = newStore();
    const reader = new Database(database.folder, 'read');
    const plans = reader.prepare('SELECT count(*) AS plans FROM corpus');
    reader.read(() => {
      expect(plans.get()).toMatchObject({ plans: 0 });
      database.prepare(PLANS).run(1, '');
      expect(plans.get()).toMatchObject({ plans: 0 });
    });
    expect(plans.get()).toMatchObject({ plans: 1 });
  });
});

test('rows can be read after the garbage collector has run', async () => {
  const database = newStore();
  for (let run = 1; run <= 100; run++) database.prepare(PLANS).run(run, '');
  const rows = database.prepare('SELECT run FROM corpus ORDER BY run').iterate();
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  await new Promise(setImmediate);
  collectGarbage();
  await new Promise(setImmediate);
  expect([...rows]).toHaveLength(100);
});

test('a folder may have any name', () => {
  for (const name of ['100%41 #1?mode=ro', 'file:x', 'ü ñ']) {
    const path = join(folder(), name);
    newStore(path);
    expect(existsSync(join(path, 'whitewater.db'))).toBe(true);
    expect(count(path)).toMatchObject({ plans: 0 });
  }
});

test('a new store does not take over the log of a deleted one', () => {
  const path = folder();
  const file = join(path, 'whitewater.db');
  const old = new DatabaseSync(file);
  old.exec('PRAGMA journal_mode = WAL; CREATE TABLE old (x)');
  for (let i = 0; i < 600; i++) old.exec(`INSERT INTO old VALUES ('${'x'.repeat(3000)}')`);
  // As after `kill -9`, which leaves the log beside the file.
  for (const suffix of ['-wal', '-shm']) copyFileSync(`${file}${suffix}`, `${file}${suffix}.kept`);
  old.close();
  rmSync(file);
  for (const suffix of ['-wal', '-shm']) renameSync(`${file}${suffix}.kept`, `${file}${suffix}`);
  newStore(path);
  expect(count(path)).toMatchObject({ plans: 0 });
  expect(readdirSync(path).filter((name) => name.includes('partial'))).toEqual([]);
});

describe('a copy for reading', () => {
  test('has the committed data of a campaign that was killed', () => {
    const database = newStore();
    database.prepare(PLANS).run(1, '');
    const copy = new DatabaseSync(copyStore(database.file) ?? '');
    expect(copy.prepare('SELECT run FROM corpus').all()).toMatchObject([{ run: 1 }]);
  });

  test('is refused if a campaign writes to the store while it is being copied', () => {
    const database = newStore();
    database.prepare(PLANS).run(1, '');
    let run = 1;
    const copy = copyStore(database.file, (from, to) => {
      copyFileSync(from, to);
      database.prepare(PLANS).run(++run, 'x'.repeat(5000));
    });
    expect(run).toBe(3);
    expect(copy).toBe(null);
  });

  test('is refused if a campaign opens the store while it is being copied', () => {
    const file = closed(newStore());
    let writer: Database | undefined;
    expect(
      copyStore(file, (from, to) => {
        copyFileSync(from, to);
        writer ??= new Database(dirname(file), 'write');
      }),
    ).toBe(null);
    writer?.close();
  });
});

// The super-user may write everywhere, so another user reads.
describe.runIf(process.platform === 'linux' && process.getuid?.() === 0)('a user without write permission', () => {
  /** The plans that this user sees in a store, or the error. */
  function seen(path: string): string {
    const script = `const { Database } = await import(process.argv[1]);
      const database = new Database(process.argv[2], 'read');
      process.stdout.write(String(database.prepare('SELECT count(*) AS plans FROM corpus').get().plans));`;
    const { stdout, stderr } = spawnSync(
      process.execPath,
      ['--input-type=module', '-e', script, join(root, 'dist/campaign/store/database.js'), path],
      { encoding: 'utf8', uid: 65534, gid: 65534 },
    );
    return stdout + stderr;
  }

  test('reads a store while a campaign writes to it, and after it has ended', () => {
    const database = newStore();
    chmodSync(database.folder, 0o755);
    database.prepare(PLANS).run(1, '');
    expect(seen(database.folder)).toBe('1');
    const ended = dirname(closed(database));
    chmodSync(ended, 0o755);
    expect(seen(ended)).toBe('1');
    expect(readdirSync(ended)).toEqual(['whitewater.db']);
    chmodSync(join(ended, 'whitewater.db'), 0o600);
    expect(seen(ended)).toMatch(
      /whitewater\.db: this user cannot read it \(EACCES.*\); run this command as the user who runs the campaigns/,
    );
  });
});
