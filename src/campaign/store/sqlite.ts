/**
 * Loads the SQLite module only when a store is opened. Other commands start faster, and also work if the
 * module is missing. The module has the same interface as `node:sqlite`, which can replace it when all
 * supported versions of Node.js include that.
 */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import type * as Sqlite from '@photostructure/sqlite';
import { reasonOf } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';

const PACKAGE = '@photostructure/sqlite';
/** Must match package.json. Later versions do not run on every supported version of Node.js. */
const VERSION = '1.2.1';

export type LoadedSqlite =
  | { readonly ok: true; readonly sqlite: typeof Sqlite }
  /** `reason` says in one line what is missing and how to install it. */
  | { readonly ok: false; readonly reason: string };

export function loadSqlite(): LoadedSqlite {
  const require = createRequire(import.meta.url);
  try {
    const sqlite: unknown = require(PACKAGE);
    return isSqlite(sqlite)
      ? { ok: true, sqlite }
      : { ok: false, reason: `the package ${PACKAGE} is another version; ${install()}` };
  } catch (error) {
    return { ok: false, reason: whyMissing(error, require) };
  }
}

function isSqlite(module: unknown): module is typeof Sqlite {
  return typeof module === 'object' && module !== null && 'DatabaseSync' in module;
}

function whyMissing(error: unknown, require: NodeJS.Require): string {
  const isAbsent = error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND';
  if (isAbsent) return `the package ${PACKAGE} is not installed; ${install()}`;
  const [reason = ''] = reasonOf(error).split('\n', 1);
  const folder = shown(dirname(require.resolve(`${PACKAGE}/package.json`)));
  return (
    `the package ${PACKAGE} has no binary for this machine (${reason}); ` +
    'to compile one, which needs Python and a C++ compiler: ' +
    `npx node-gyp rebuild --directory ${folder}`
  );
}

function install(): string {
  return `to install it: npm install ${PACKAGE}@${VERSION}`;
}
