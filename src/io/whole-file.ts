/** Writes files so that other programs never see an incomplete one. */
import { existsSync, mkdirSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { reasonOf } from './exit.ts';

/**
 * Writes a file, and creates its folder if necessary. Throws the error of the operating system, or an error
 * if the path exists and is not a file.
 */
export function writeWhole(file: string, text: string): void {
  makeFolder(dirname(resolve(file)));
  const target = existsSync(file) ? realpathSync(file) : file;
  if (existsSync(target) && !statSync(target).isFile()) throw new Error('it exists and is not a regular file');
  const partial = `${target}.partial-${process.pid}`;
  try {
    writeFileSync(partial, text);
    renameSync(partial, target);
  } catch (error) {
    removeIfThere(partial);
    throw error;
  }
}

/** Like `writeWhole`, but returns the reason of an error instead of throwing it, or null on success. */
export function tryWrite(file: string, text: string): string | null {
  try {
    writeWhole(file, text);
    return null;
  } catch (error) {
    return reasonOf(error);
  }
}

/**
 * Creates a folder level by level. The recursive `mkdir` of Node.js never returns if the system keeps
 * reporting "no such file", as it does below /proc.
 */
export function makeFolder(folder: string): void {
  const missing: string[] = [];
  for (let path = folder; !existsSync(path); path = dirname(path)) missing.push(path);
  for (const path of missing.reverse()) {
    try {
      mkdirSync(path);
    } catch (error) {
      // Another process has just created the folder.
      if (!existsSync(path)) throw error;
    }
  }
}

/** Removes a file, and ignores errors. */
function removeIfThere(file: string): void {
  try {
    rmSync(file, { force: true });
  } catch {
    // The caller reports the original error.
  }
}
