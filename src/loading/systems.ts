/**
 * Finds the system under test: a built-in one by its name, or one of the user from a module (`--system
 * FILE`). The main thread and each worker thread load it separately.
 */
import { statSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import { printable } from '../base/printable.ts';
import { usageError } from '../io/exit.ts';
import { isScript, MAELSTROM, PIPE, refuseMissing } from '../io/input-files.ts';
import { shown } from '../io/invocation.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { System } from '../system-interface/system.ts';
import { findSystem, systems } from '../systems/registry.ts';
import type { CodeScope } from './user-code.ts';
import { importModuleOfUser, member } from './user-module.ts';
import { type LoopAdvice, withTimeLimit } from './user-runs.ts';

/** Where a system comes from: built in, or loaded from a file of the user. */
export type SystemSource =
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'file'; readonly file: string }
  /** A shared library. */
  | { readonly type: 'library'; readonly file: string }
  /** A program that is connected by pipes. */
  | { readonly type: 'pipe'; readonly file: string }
  /** A program that runs as the nodes of a Maelstrom cluster. `file` starts with `maelstrom:`. */
  | { readonly type: 'maelstrom'; readonly file: string };

/** Whether the system may crash the process that calls it directly. */
export function mayCrash({ type }: SystemSource): boolean {
  return type === 'library';
}

/** Parses `--system`: a path if it looks like one, otherwise a name. Default: the first built-in system. */
export function systemSource(given: string | undefined): SystemSource {
  if (given === undefined) return { type: 'name', name: systems()[0]?.name ?? '' };
  if (given.startsWith(PIPE)) return { type: 'pipe', file: given };
  if (given.startsWith(MAELSTROM)) {
    return { type: 'maelstrom', file: `${MAELSTROM}${resolve(given.slice(MAELSTROM.length))}` };
  }
  if (/\.(so|dylib|dll|wasm)$/.test(given)) return { type: 'library', file: resolve(given) };
  if (isScript(given)) return { type: 'file', file: resolve(given) };
  return { type: 'name', name: given };
}

/**
 * How a shared library is called. `isolated`: in a process of its own, which is slow. `direct`: in this process, which
 * it may crash.
 */
export type LibraryCalls = 'isolated' | 'direct';

export async function loadSystem(
  source: SystemSource,
  scope: CodeScope,
  calls: LibraryCalls = 'isolated',
): Promise<System> {
  if (source.type === 'file') return loadSystemFile(source.file, scope);
  if (source.type === 'library') return loadLibrary(source.file, scope, calls);
  if (source.type === 'pipe') return loadPiped(source.file, scope);
  if (source.type === 'maelstrom') return loadMaelstrom(source.file.slice(MAELSTROM.length));
  const system = findSystem(source.name);
  if (system !== undefined) return system;
  const hint = suggestion(
    source.name,
    systems().map(({ name }) => name),
  );
  throw usageError(
    `--system ${source.name}: no such system; ` +
      `${hint} (for a system of your own, give the path of its file, such as ./my-system.ts)`,
  );
}

/** What to do with a path that can't be loaded because it is no module. Null: it may be a module with an error. */
function howToUse(path: string): string | null {
  if (statSync(path).isDirectory()) return 'this is a folder; give the file in it, such as raft.js or libraft.so';
  if (/\.(c|cc|cpp|go|rs|zig)$/.test(path)) {
    return 'this is source code; build a shared library from it, and give that (see docs/guides/libraries-native.md)';
  }
  if (extname(path) === '' || /\.[cm]?[jt]sx?$/.test(path)) return null;
  return `to test a program, use --system "${PIPE}${shown(path)}" (see docs/guides/libraries-pipe.md)`;
}

async function importSystem(file: string, name: string, scope: CodeScope): Promise<unknown> {
  try {
    return await importModuleOfUser(file, name, scope);
  } catch (error) {
    const hint = howToUse(file);
    throw hint === null ? error : usageError(`${name}: ${hint}`);
  }
}

/** Returns all systems that a case can belong to: the built-in ones and the loaded one. */
export function knownSystems(loaded: System): readonly System[] {
  return [loaded, ...systems().filter(({ name }) => name !== loaded.name)];
}

async function loadLibrary(file: string, { ended }: CodeScope, calls: LibraryCalls): Promise<System> {
  const name = `--system ${shown(file)}`;
  refuseMissing(file, name);
  const { foreignLibrary } = await import('../systems/library/binary/foreign-library.ts');
  return foreign(name, async () => {
    if (calls === 'direct') {
      return foreignLibrary(await (await import('../runtimes/shared-library/library-file.ts')).openLibrary(file));
    }
    const { IsolatedLibrary } = await import('../runtimes/shared-library/isolated-library.ts');
    return foreignLibrary(new IsolatedLibrary(file, ended));
  });
}

async function loadPiped(given: string, { ended }: CodeScope): Promise<System> {
  const { pipedLibrary } = await import('../systems/library/pipe/piped-library.ts');
  return foreign(`--system ${given}`, async () => pipedLibrary(given.slice(PIPE.length), ended));
}

const PROGRAM_LOOP: LoopAdvice = {
  text:
    'All goroutines and callbacks of a node share one thread, so a loop that waits for another one must sleep: ' +
    'call time.Sleep in Go, ' +
    'or await a timer in JavaScript',
  source: 'docs/guides/maelstrom.md, messages about the node',
};

/** `seconds` is the time after which code that does not return is ended. Undefined: the default. */
export async function loadMaelstrom(file: string, seconds?: number): Promise<System> {
  refuseMissing(file, shown(file));
  const { loadProgram } = await import('./programs.ts');
  const { ProgramLoadError } = await import('../runtimes/program.ts');
  const { maelstromSystem } = await import('../systems/maelstrom/system.ts');
  try {
    return withTimeLimit(maelstromSystem(await loadProgram(file)), seconds, PROGRAM_LOOP);
  } catch (error) {
    throw error instanceof ProgramLoadError
      ? usageError(`${shown(file)}: ${error.message.split('\n').map(printable).join('\n')}`)
      : error;
  }
}

async function foreign(name: string, load: () => Promise<System>): Promise<System> {
  const { LoadFailure } = await import('../runtimes/binary-interface/channel.ts');
  try {
    return await load();
  } catch (error) {
    if (!(error instanceof LoadFailure)) throw error;
    throw usageError(`${name}: the library can't be used: ${printable(error.message)}`);
  }
}

async function loadSystemFile(file: string, scope: CodeScope): Promise<System> {
  const name = `--system ${shown(file)}`;
  refuseMissing(file, name);
  const candidate = exportedSystem(await importSystem(file, name, scope));
  const lacking = missingMembers(candidate);
  if (lacking.length === 0 && isSystem(candidate)) {
    // A module can export a built-in system, which pages and cases recognise by its identity.
    return findSystem(candidate.name) === candidate ? candidate : withTimeLimit(candidate);
  }
  throw usageError(
    `${name}: the module must export a System, as \`system\` or as its default (see defineSystem); ` +
      (candidate === undefined ? 'it exports none' : `its export lacks ${lacking.join(', ')}`),
  );
}

/** Returns the export named `system`, or the default export, or else the first export that is a system. */
function exportedSystem(exported: unknown): unknown {
  const named = member(exported, 'system') ?? member(exported, 'default');
  if (named !== undefined) return named;
  const all = typeof exported === 'object' && exported !== null ? Object.values(exported) : [];
  return all.find(isSystem);
}

/** The members that this program needs, with their types. */
const MEMBERS: { readonly [name in keyof System]: string } = {
  name: 'string',
  protocol: 'object',
  mutants: 'object',
  workload: 'function',
  points: 'object',
  messages: 'object',
  timers: 'object',
  parseSettings: 'function',
  parseCommand: 'function',
  parseJournal: 'function',
  inspect: 'function',
  swarm: 'object',
  profiles: 'object',
  narrate: 'object',
};

function missingMembers(candidate: unknown): readonly string[] {
  return Object.entries(MEMBERS)
    .filter(([name, type]) => typeof member(candidate, name) !== type)
    .map(([name, type]) => `${name} (${type === 'object' ? 'an object or a list' : `a ${type}`})`);
}

function isSystem(candidate: unknown): candidate is System {
  return missingMembers(candidate).length === 0;
}
