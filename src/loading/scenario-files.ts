/**
 * Loads scenarios: built-in ones by name, and those of the user by the path of a file, which is compiled and
 * executed.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { printable } from '../base/printable.ts';
import type { Scenario } from '../debug/scenario/scenario.ts';
import { usageError } from '../io/exit.ts';
import { isScript, refuseMissing, withoutExtension } from '../io/input-files.ts';
import { packagePath } from '../io/package-files.ts';
import { suggestion } from '../system-interface/nearest.ts';
import { importCompiled } from './compile.ts';
import { member } from './user-module.ts';
import { WHOLE_PROCESS } from './whole-process.ts';

export interface NamedScenario {
  readonly name: string;
  readonly scenario: Scenario;
}

/** The folder that contains the compiled built-in scenarios. */
const BUILT_IN = packagePath('dist/scenarios/');

export function builtInNames(): readonly string[] {
  if (!existsSync(BUILT_IN)) return [];
  return readdirSync(BUILT_IN)
    .filter((file) => file.endsWith('.js'))
    .map((file) => nameOf(file))
    .sort();
}

/** Loads a scenario by its built-in name or by the path of its file. */
export async function loadScenario(which: string): Promise<NamedScenario> {
  if (isScript(which)) return loadFile(resolve(which), which);
  const names = builtInNames();
  if (names.includes(which)) return loadBuiltIn(which);
  const own = existsSync(`${which}.ts`) ? `, or a file of your own: ./${which}.ts` : '';
  throw usageError(
    `there is no scenario ${printable(which)}; ${suggestion(which, names)}${own}\n` +
      '(For a scenario of your own, give the path of its file, such as ./my-scenario.ts)',
  );
}

export async function loadBuiltIn(name: string): Promise<NamedScenario> {
  const file = join(BUILT_IN, `${name}.js`);
  return named(await import(pathToFileURL(file).href), name, file);
}

async function loadFile(file: string, given: string): Promise<NamedScenario> {
  refuseMissing(file, given);
  const module = await importCompiled(file, given, WHOLE_PROCESS);
  return named(module, nameOf(file), given);
}

function named(module: unknown, name: string, file: string): NamedScenario {
  const exported = member(module, 'default');
  if (isScenario(exported)) return { name: exported.name ?? name, scenario: exported };
  throw usageError(
    `${file}: the default export is not a scenario; write: ` +
      'export default scenario({ title, source, play(world) { … } })',
  );
}

function isScenario(value: unknown): value is Scenario {
  const has = (name: string, type: string): boolean => typeof member(value, name) === type;
  return (
    has('title', 'string') &&
    has('source', 'string') &&
    has('play', 'function') &&
    (has('name', 'string') || has('name', 'undefined'))
  );
}

function nameOf(file: string): string {
  return withoutExtension(basename(file));
}
