/**
 * Finds the system under test: a built-in one by its name, or one of the user from a module (`--system
 * FILE`). The main thread and each worker thread load it separately.
 */
import { statSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import { printable } from '../base/printable.ts';
import { suggestion } from '../system-interface/nearest.ts';
import { findSystem, systems } from '../systems/registry.ts';
import type { System } from '../system-interface/system.ts';
import type { SystemSource } from '../campaign/workers/batch.ts';
import { usageError } from '../io/exit.ts';
import { isScript, MAELSTROM, PIPE, refuseMissing } from '../io/input-files.ts';
import { shown } from '../io/invocation.ts';
import { untrapped } from '../io/trap.ts';
import { importModuleOfUser, member } from './user-module.ts';
import { expectUserCode, type LoopAdvice } from './user-runs.ts';
import { expectCrashes } from '../campaign/workers/workers.ts';

/** Parses `--system`: a path if it looks like one, otherwise a name. Default: the first built-in system. */
export function systemSource(given: string | undefined): SystemSource {
  if (given === undefined) return { type: 'name', name: systems()[0]?.name ?? '' };
  if (given.startsWith(PIPE)) return { type: 'pipe', file: given };
  if (given.startsWith(MAELSTROM))
    return { type: 'maelstrom', file: `${MAELSTROM}${resolve(given.slice(MAELSTROM.length))}` };
  if (/\.(so|dylib|dll|wasm)$/.test(given)) return { type: 'library', file: resolve(given) };
  if (isScript(given)) return { type: 'file', file: resolve(given) };
  return { type: 'name', name: given };
}

export async function loadSystem(source: SystemSource): Promise<System> {
  if (source.type === 'file') return loadSystemFile(source.file);
  if (source.type === 'library') return loadLibrary(source.file);
  if (source.type === 'pipe') return loadPiped(source.file);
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
  if (/\.(c|cc|cpp|go|rs|zig)$/.test(path))
    return 'this is source code; build a shared library from it, and give that (see docs/guides/libraries-native.md)';
  if (extname(path) === '' || /\.[cm]?[jt]sx?$/.test(path)) return null;
  return `to test a program, use --system "${PIPE}${shown(path)}" (see docs/guides/libraries-pipe.md)`;
}

async function importSystem(file: string, name: string): Promise<unknown> {
  try {
    return await importModuleOfUser(file, name);
  } catch (error) {
    const hint = howToUse(file);
    throw hint === null ? error : usageError(`${name}: ${hint}`);
  }
}

/** Returns all systems that a case can belong to: the built-in ones and the loaded one. */
export function knownSystems(loaded: System): readonly System[] {
  return [loaded, ...systems().filter(({ name }) => name !== loaded.name)];
}

/** Only processes that may crash call a library directly. */
async function loadLibrary(file: string): Promise<System> {
  const name = `--system ${shown(file)}`;
  refuseMissing(file, name);
  const { foreignLibrary } = await import('../systems/library/binary/foreign-library.ts');
  return foreign(name, async () => {
    if (process.env['WHITEWATER_LIBRARY'] !== undefined) {
      return foreignLibrary(await (await import('../runtimes/shared-library/library-file.ts')).openLibrary(file));
    }
    expectCrashes();
    const { IsolatedLibrary } = await import('../runtimes/shared-library/isolated-library.ts');
    return foreignLibrary(new IsolatedLibrary(file));
  });
}

async function loadPiped(given: string): Promise<System> {
  const { pipedLibrary } = await import('../systems/library/pipe/piped-library.ts');
  return foreign(`--system ${given}`, async () => pipedLibrary(given.slice(PIPE.length)));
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
  (await import('../runtimes/process/subprocess.ts')).setOutside(untrapped);
  const { loadProgram } = await import('./programs.ts');
  const { ProgramLoadError } = await import('../runtimes/program.ts');
  const { maelstromSystem } = await import('../systems/maelstrom/system.ts');
  try {
    const system = maelstromSystem(await loadProgram(file));
    expectUserCode(seconds, PROGRAM_LOOP);
    return system;
  } catch (error) {
    throw error instanceof ProgramLoadError
      ? usageError(`${shown(file)}: ${error.message.split('\n').map(printable).join('\n')}`)
      : error;
  }
}

async function foreign(name: string, load: () => Promise<System>): Promise<System> {
  const { LoadFailure } = await import('../runtimes/binary-interface/channel.ts');
  (await import('../runtimes/process/subprocess.ts')).setOutside(untrapped);
  try {
    return await load();
  } catch (error) {
    if (!(error instanceof LoadFailure)) throw error;
    throw usageError(`${name}: the library can't be used: ${printable(error.message)}`);
  }
}

async function loadSystemFile(file: string): Promise<System> {
  const name = `--system ${shown(file)}`;
  refuseMissing(file, name);
  const candidate = exportedSystem(await importSystem(file, name));
  const lacking = missingMembers(candidate);
  if (lacking.length === 0 && isSystem(candidate)) {
    expectUserCode();
    return candidate;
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
