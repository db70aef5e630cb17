/**
 * Finds the files of this package, whether this code runs from a bundle, from the compiler's output or from its source.
 */
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const ROOT = rootAbove(new URL('.', import.meta.url));

/** Returns the URL of a file or folder, given by its path from the root of the package, such as `dist/index.js`. */
export function packageUrl(path: string): URL {
  return new URL(path, ROOT);
}

/** Like `packageUrl`, but returns a path. */
export function packagePath(path: string): string {
  return fileURLToPath(packageUrl(path));
}

function rootAbove(folder: URL): URL {
  const parent = new URL('..', folder);
  return existsSync(new URL('package.json', folder)) || parent.href === folder.href ? folder : rootAbove(parent);
}
