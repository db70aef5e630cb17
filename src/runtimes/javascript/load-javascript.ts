/**
 * Runs programs for Node.js on virtual machines. Each process has a context of its own, in which `guest/` replaces the
 * modules of Node.js. Nothing in it runs by itself: promises settle before a call returns, and timers run when the
 * machine wakes the process.
 */
import type { SourceMap } from 'node:module';
import { Script } from 'node:vm';
import type { Program } from '../program.ts';
import { type Bundle, bundleProgram } from './bundle-program.ts';
import type { Image } from './image.ts';
import { VirtualProcess } from './virtual-process.ts';

/** `mentions` returns whether this text occurs in the program, or in anything that it imports. */
export type JavaScriptProgram = Program & { readonly mentions: (text: string) => boolean };

export async function loadJavaScript(file: string): Promise<JavaScriptProgram> {
  const bundle = await bundleProgram(file);
  const image = imageOf(bundle);
  return { start: (machine) => new VirtualProcess(image, machine), mentions: (text) => bundle.source.includes(text) };
}

export async function loadImage(file: string): Promise<Image> {
  return imageOf(await bundleProgram(file));
}

function imageOf({ source, map, ...rest }: Bundle): Image {
  const script = new Script(source, { filename: 'whitewater:program' });
  return { ...rest, script, placeOf: (line, column) => placeIn(map, line, column) };
}

function placeIn(map: SourceMap, line: number, column: number): string | null {
  const entry = map.findEntry(line - 1, column - 1);
  return 'originalSource' in entry
    ? `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    : null;
}
