/** A loaded program, and the scripts that start it. */
import { readFileSync } from 'node:fs';
import { Script } from 'node:vm';
import { packageUrl } from '../../io/package-files.ts';

export interface Image {
  readonly script: Script;
  readonly isModule: boolean;
  readonly usesStreams: boolean;
  /** The path of the program on its machine. */
  readonly path: string;
  /** What the modules of Node.js export that the program uses. */
  readonly exportNames: ReadonlyMap<string, string>;
  /** Where a position of the script comes from, or null. */
  placeOf(line: number, column: number): string | null;
}

/** The build makes this file of `guest/boot.ts`. */
const RUNTIME = packageUrl('dist/runtimes/javascript-runtime.js');

let compiled: Script | null = null;

/** Compiled once, because all contexts share the code. */
export function runtimeScript(): Script {
  compiled ??= new Script(readFileSync(RUNTIME, 'utf8'), { filename: 'whitewater:runtime' });
  return compiled;
}
