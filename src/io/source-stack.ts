/**
 * Stack traces that name our source files instead of the bundles. The source maps are read only when a stack is
 * printed. With `process.setSourceMapsEnabled`, Node.js would read them at every start of the command and of a thread.
 */
import { readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { fileURLToPath } from 'node:url';
import { packageUrl } from './package-files.ts';

const BUILT = packageUrl('dist/').href;

/** Returns the message and the stack of an error. The error may come from a worker thread. */
export function sourceStack(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return (error.stack ?? error.message).replaceAll(
    /(file:\/\/\S+\.js):(\d+):(\d+)/g,
    (place, url: string, line: string, column: string) =>
      (url.startsWith(BUILT) ? placeInSource(url, Number(line), Number(column)) : undefined) ?? place,
  );
}

/** Lines and columns count from 1 in a stack, and from 0 in a source map. */
function placeInSource(url: string, line: number, column: number): string | undefined {
  const entry = mapOf(url)?.findEntry(line - 1, column - 1);
  if (entry === undefined || !('originalSource' in entry) || typeof entry.originalSource !== 'string') return undefined;
  return `${fileURLToPath(new URL(entry.originalSource, url))}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}

/** Undefined if the map can't be read, because a second error would hide the one that is being reported. */
function mapOf(url: string): SourceMap | undefined {
  try {
    // eslint-disable-next-line @typescript-eslint/no-unsafe-type-assertion -- The build wrote this file.
    return new SourceMap(JSON.parse(readFileSync(new URL(`${url}.map`), 'utf8')) as SourceMapPayload);
  } catch {
    return undefined;
  }
}
