/** Creates commands that call the program in the way in which the user has called it. */
import { basename, delimiter, dirname, resolve } from 'node:path';
import { type CommandLine, commandsOf, shellWord, shown } from '../../io/invocation.ts';

/** Returns how this program was called: `whitewater`, `npx whitewater` or `node dist/cli/main.js`. */
export function programName(): string {
  const script = process.argv[1] ?? 'whitewater';
  if (basename(script) !== 'whitewater') return `node ${shellWord(shown(script))}`;
  const onPath = (process.env['PATH'] ?? '').split(delimiter).some((folder) => resolve(folder) === dirname(script));
  if (process.env['npm_command'] === 'exec' || (!onPath && script.includes('node_modules'))) return 'npx whitewater';
  return onPath ? 'whitewater' : shellWord(shown(script));
}

export const commandLine: CommandLine = (...words) => commandsOf(programName())(...words);
