/**
 * Copies a store for a user who has no write permission in its folder. SQLite can read such a database only
 * while a campaign is writing to it, or after a campaign was killed. Otherwise it would have to create files
 * next to the database, so it reads a copy.
 */
import { chmodSync, copyFileSync, existsSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

/**
 * Returns the path of the copy, which is removed when the process ends. Returns null if another process wrote
 * to the store in the meantime, because the copy may then be inconsistent.
 */
export function copyStore(file: string, copy: (from: string, to: string) => void = copyFileSync): string | null {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
  const remove = (): void => {
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', remove);
  const before = stateOf(file);
  for (const path of [file, `${file}-wal`].filter((each) => existsSync(each))) {
    const target = join(folder, basename(path));
    copy(path, target);
    chmodSync(target, 0o600);
  }
  if (stateOf(file) === before) return join(folder, basename(file));
  process.off('exit', remove);
  remove();
  return null;
}

/** Returns a text that changes with every write to the store, and when a process opens it for writing. */
function stateOf(file: string): string {
  return [file, `${file}-wal`, `${file}-shm`]
    .map((path) => {
      const stat = statSync(path, { bigint: true, throwIfNoEntry: false });
      return stat === undefined ? 'none' : [stat.ino, stat.size, stat.mtimeNs, stat.ctimeNs].join(' ');
    })
    .join('\n');
}
