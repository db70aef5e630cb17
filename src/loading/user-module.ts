/**
 * Loads a module of the user, such as a system or a model for histories. The module can import `whitewater`
 * without having it installed.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { importCompiled } from './compile.ts';
import { provideOwnPackage } from './own-package.ts';
import { type CodeScope, importModule, loadError } from './user-code.ts';
import { placeOf } from './user-error.ts';

/** `name` is the name of the file in messages. */
export async function importModuleOfUser(file: string, name: string, scope: CodeScope): Promise<unknown> {
  return /\.[cm]?js$/.test(file) ? importJavaScript(file, name, scope) : importCompiled(file, name, scope);
}

/**
 * Imports a JavaScript file directly, because it may depend on its location. If this fails before any of its
 * code runs, the file is compiled first.
 */
async function importJavaScript(file: string, name: string, scope: CodeScope): Promise<unknown> {
  if (isMisplacedModule(file)) return importCompiled(file, name, scope);
  provideOwnPackage();
  try {
    return await importModule(file, name, scope);
  } catch (error) {
    if (placeOf(error) !== undefined) throw loadError(error, name);
    return importCompiled(file, name, scope);
  }
}

/**
 * Whether Node.js would refuse the file, because it uses `import` or `export` in a package of the type
 * "commonjs". `npm init` creates such packages.
 */
function isMisplacedModule(file: string): boolean {
  return (
    file.endsWith('.js') &&
    /^\s*(import|export)\b/m.test(readFileSync(file, 'utf8')) &&
    packageType(dirname(file)) === 'commonjs'
  );
}

function packageType(folder: string): unknown {
  const manifest = join(folder, 'package.json');
  if (!existsSync(manifest)) return dirname(folder) === folder ? undefined : packageType(dirname(folder));
  try {
    return member(JSON.parse(readFileSync(manifest, 'utf8')), 'type');
  } catch {
    return undefined;
  }
}

/** Returns a member of an exported value, or undefined if there is none. */
export function member(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}
