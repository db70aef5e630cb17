/**
 * Loads and runs code of the user: a scenario or a system. Its console output goes to standard error. If the
 * code ends the process or never returns, an error message says so.
 */
import { Console } from 'node:console';
import { pathToFileURL } from 'node:url';
import { type CliError, EXIT, usageError } from '../io/exit.ts';
import { isReported, noteUserCode } from './uncaught.ts';
import { userErrorLine } from './user-error.ts';

/** Loads a module. `name` is its name in messages. Errors are converted to messages for the user. */
export async function importUserCode(file: string, name: string): Promise<unknown> {
  try {
    return await importModule(file, name);
  } catch (error) {
    throw loadError(error, name);
  }
}

/** Loads a module like `importUserCode`, but does not convert errors. */
export async function importModule(file: string, name: string): Promise<unknown> {
  divertConsole();
  noteUserCode(name);
  const release = expectReturn(
    `${name}: the file can't be loaded: it ends the process, or waits for something that never happens`,
  );
  try {
    return await import(pathToFileURL(file).href);
  } finally {
    release();
  }
}

/** Returns an error that says why and where a module could not be loaded. */
export function loadError(error: unknown, name: string): CliError {
  return usageError(`${name}: the file can't be loaded:\n${userErrorLine(error)}`);
}

/** Runs a function that may call code of the user. */
export function runUserCode<T>(name: string, body: () => T): T {
  const release = expectReturn(`${name}: its code ended the process (process.exit)`);
  try {
    return body();
  } finally {
    release();
  }
}

/** Redirects `console` to standard error, because standard output is only for results. */
function divertConsole(): void {
  Object.assign(console, new Console(process.stderr, process.stderr));
}

/**
 * Until the returned function is called, an end of the process counts as an error of the user's code. The
 * exit code is then always that for wrong usage.
 */
function expectReturn(message: string): () => void {
  const before = process.exitCode;
  const report = (): void => {
    process.exitCode = EXIT.usage;
    if (!isReported()) process.stderr.write(`whitewater: ${message}\n`);
  };
  process.exitCode = EXIT.usage;
  process.on('exit', report);
  return () => {
    process.off('exit', report);
    process.exitCode = before;
  };
}
