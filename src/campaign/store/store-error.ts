/**
 * Converts errors of SQLite to messages for users: which store has which problem, and what to do.
 */
import { printable } from '../../base/printable.ts';
import { type WhitewaterError, failure, reasonOf } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';

/** The longest wait for a locked store. Campaigns lock it only for milliseconds. */
export const LOCK_MS = 20_000;

const ELSEWHERE = 'choose another folder with --out DIR';
const SAFE = 'the results stored so far are intact';
const MOVE = `move it away (this does not affect the cases, which are separate files), or ${ELSEWHERE}`;

interface Kind {
  /** SQLite's result codes, primary or extended (https://sqlite.org/rescode.html). */
  readonly codes: readonly number[];
  /** A part of SQLite's message, because some errors of the module have no code. */
  readonly message: string;
  readonly advice: string;
}

const READ_ONLY: Kind = {
  codes: [8],
  message: 'attempt to write a readonly database',
  advice: `cannot be written; change its permissions, or ${ELSEWHERE}`,
};
const CANNOT_OPEN: Kind = {
  codes: [14],
  message: 'unable to open database file',
  advice: `cannot be opened; check its permissions and those of its folder, or ${ELSEWHERE}`,
};
const KINDS: readonly Kind[] = [
  READ_ONLY,
  CANNOT_OPEN,
  {
    codes: [5],
    message: 'database is locked',
    advice: `another program has kept it locked for ${LOCK_MS / 1000} s; end that program, or ${ELSEWHERE}`,
  },
  { codes: [26], message: 'file is not a database', advice: `is not a database, or is damaged; ${MOVE}` },
  { codes: [11], message: 'database disk image is malformed', advice: `is damaged; ${MOVE}` },
  {
    codes: [13],
    message: 'database or disk is full',
    advice: `the disk is full; ${SAFE}: free some space, then continue with --resume`,
  },
  // Errors of file locks and of shared memory.
  {
    codes: [3850, 5130, 5386, 15],
    message: 'locking protocol',
    advice:
      'is on a disk without the file locks that it needs, such as a network drive; ' +
      'choose a folder on a local disk with --out DIR',
  },
  {
    codes: [10],
    message: 'disk I/O error',
    advice: `the disk has failed or is full; ${SAFE}: continue with --resume once it works, or ${ELSEWHERE}`,
  },
];

export function storeError(file: string, error: unknown): WhitewaterError {
  return failure(
    `${printable(shown(file))}: ${kindOf(error)?.advice ?? `cannot be used; ${ELSEWHERE}`} (${reasonOf(error)})`,
  );
}

/** Creates an error for a copied store. It says nothing about the state of the original. */
export function copyError(file: string, error: unknown): WhitewaterError {
  return failure(
    `${printable(shown(file))}: this user cannot read it (${reasonOf(error)}); ` +
      'run this command as the user who runs the campaigns',
  );
}

/** Whether SQLite failed because it could not create files next to the database. */
export function needsWritePermission(error: unknown): boolean {
  const kind = kindOf(error);
  return kind === READ_ONLY || kind === CANNOT_OPEN;
}

function kindOf(error: unknown): Kind | undefined {
  if (!(error instanceof Error)) return undefined;
  if (!('errcode' in error)) return KINDS.find(({ message }) => error.message.includes(message));
  const code = Number(error.errcode);
  // The lowest byte of an extended code is the primary one.
  return KINDS.find(({ codes }) => codes.includes(code)) ?? KINDS.find(({ codes }) => codes.includes(code & 0xff));
}
