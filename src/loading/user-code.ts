/** Loads code of the user, such as a scenario or a system, in a scope that the caller chooses. */
import { pathToFileURL } from 'node:url';
import { type WhitewaterError, usageError } from '../io/exit.ts';
import { userErrorLine } from './user-error.ts';

/** Decides how the process is protected from code of the user. `name` is the name of the code in messages. */
export interface CodeScope {
  /** Calls `load`, which imports a module of the user. */
  readonly load: (name: string, load: () => Promise<unknown>) => Promise<unknown>;
  /** Calls `body`, which may call code of the user. */
  readonly run: <T>(name: string, body: () => T) => T;
  /** When it is aborted, the processes of the loaded system end. Absent: they end with this process. */
  readonly ended?: AbortSignal;
}

/** Returns a scope for a process that belongs to another program. It leaves the console and the exit code alone. */
export function guestScope(ended: AbortSignal): CodeScope {
  return { load: async (_name, load) => load(), run: (_name, body) => body(), ended };
}

/** Loads a module. Errors are converted to messages for the user. */
export async function importUserCode(file: string, name: string, scope: CodeScope): Promise<unknown> {
  try {
    return await importModule(file, name, scope);
  } catch (error) {
    throw loadError(error, name);
  }
}

/** Loads a module like `importUserCode`, but does not convert errors. */
export async function importModule(file: string, name: string, scope: CodeScope): Promise<unknown> {
  return scope.load(name, async (): Promise<unknown> => import(pathToFileURL(file).href));
}

/** Returns an error that says why and where a module could not be loaded. */
export function loadError(error: unknown, name: string): WhitewaterError {
  return usageError(`${name}: the file can't be loaded:\n${userErrorLine(error)}`);
}
