/**
 * Reads case files as JSON. Commands do this first: it needs no simulator, so a wrong file is refused at
 * once.
 */
import { readFileSync, statSync } from 'node:fs';
import { printable } from '../base/printable.ts';
import { reasonOf, usageError } from './exit.ts';
import { kindOfPath, unreadable } from './input-files.ts';

const MOST_BYTES = 64 * 1024 * 1024;

/** Reads the case file for `SubjectRequest.json`. Returns undefined for a folder or a seed. */
export function givenJson({
  case: path,
  seed,
}: {
  readonly case?: string | undefined;
  readonly seed?: number | undefined;
}): unknown {
  return path === undefined || seed !== undefined || kindOfPath(path) === 'folder' ? undefined : readJson(path);
}

export function readJson(file: string): unknown {
  const text = readText(file);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw usageError(`${printable(file)}: is not JSON: ${problemOf(text) ?? printable(reasonOf(error)).slice(0, 300)}`);
  }
}

/** Reads a text file, without the byte order mark that some editors write. */
function readText(file: string): string {
  const size = attempt(file, () => statSync(file).size);
  if (size > MOST_BYTES) {
    throw usageError(
      `${printable(file)}: is too large for a case: it has ${size} bytes, and the limit is ${MOST_BYTES}`,
    );
  }
  return attempt(file, () => readFileSync(file, 'utf8')).replace(/^\uFEFF/, '');
}

function attempt<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw unreadable(file, error);
  }
}

/** Returns an explanation for common mistakes, which is clearer than the message of the parser. */
function problemOf(text: string): string | null {
  if (text.trim() === '') return 'the file is empty';
  if (/[\0\uFFFD]/.test(text.slice(0, 10_000))) return 'the file contains binary data';
  const isCutOff = /^\s*[{[]/.test(text) && !/[}\]]\s*$/.test(text);
  return isCutOff ? 'the text ends too early, so the file is probably incomplete' : null;
}
