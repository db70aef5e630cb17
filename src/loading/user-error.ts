/** Describes an error that code of the user threw: its position and its message. */
import { fileURLToPath } from 'node:url';
import { printable } from '../base/printable.ts';
import { reasonOf } from '../io/exit.ts';
import { shown } from '../io/invocation.ts';
import { packagePath, packageUrl } from '../io/package-files.ts';

/** Parts of stack frames that belong to Node.js or to this program. With source maps, frames name its sources. */
const NOT_OF_USER: readonly string[] = [
  'node:',
  packageUrl('dist/cli/').href,
  packageUrl('dist/campaign/').href,
  packageUrl('dist/loading/').href,
  packageUrl('dist/chunks/').href,
  packagePath('src/'),
  packagePath('node_modules/'),
];

/** Returns an indented line, such as `  my-system.ts:12:7: mine`. */
export function userErrorLine(error: unknown): string {
  const place = placeOf(error);
  return `  ${place === undefined ? '' : `${printable(shown(place))}: `}${printable(reasonOf(error))}`;
}

/**
 * Returns the position of the error as `FILE:LINE:COLUMN`. Undefined if it is not in a file, for example if a
 * module could not be linked.
 */
export function placeOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const frames = (error.stack ?? '')
    .split('\n')
    .filter((line) => /^\s+at /.test(line) && !NOT_OF_USER.some((path) => line.includes(path)));
  const [place] = frames.flatMap((frame) => /((?:file:\/\/)?\/[^()]*:\d+:\d+)\)?$/.exec(frame)?.[1] ?? []);
  return place?.startsWith('file:') === true ? fileURLToPath(place) : place;
}
