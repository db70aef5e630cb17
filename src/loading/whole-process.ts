/**
 * The scope of the user's code in a command or a worker, which has the process or the thread to itself. The console
 * output of the code goes to standard error. If the code ends the process or never returns, an error message says so.
 */
import { Console } from 'node:console';
import { EXIT } from '../io/exit.ts';
import { isReported, noteUserCode } from './uncaught.ts';
import type { CodeScope } from './user-code.ts';

export const WHOLE_PROCESS: CodeScope = { load: loadUserCode, run: runUserCode };

async function loadUserCode(name: string, load: () => Promise<unknown>): Promise<unknown> {
  divertConsole();
  noteUserCode(name);
  const release = expectReturn(
    `${name}: the file can't be loaded: it ends the process, or waits for something that never happens`,
  );
  try {
    return await load();
  } finally {
    release();
  }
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
