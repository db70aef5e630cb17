/**
 * `--on-violation COMMAND`: runs a command of the user for each new kind of violation, after shrinking. The
 * command receives the details in environment variables only. Text from a run is never part of a command
 * line, so it cannot be executed.
 */
import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import type { CampaignSummary, FoundViolation } from '../../campaign/results/summary-type.ts';
import { reasonOf } from '../../io/exit.ts';

/** The command is stopped after this time. */
const LIMIT_MS = 600_000;
/** The maximum length of a variable, because operating systems limit the size of the environment. */
const MOST_CHARACTERS = 8000;

/** Returns the environment variables for the command. */
export function environmentOf(
  found: FoundViolation,
  { system, profile, mutant }: CampaignSummary,
  id: number | null,
): { readonly [name: string]: string } {
  const file = (path: string | null): string => (path === null ? '' : resolve(path));
  const variables = {
    CAMPAIGN: String(id ?? ''),
    SYSTEM: system,
    PROFILE: profile,
    MUTANT: mutant ?? '',
    SEED: String(found.seed),
    CHECKER: found.checker,
    CLASS: found.class,
    SIGNATURE: found.signature,
    MESSAGE: found.message,
    CASE: file(found.case),
    SHRUNK: file(found.shrunk),
    REPLAY: found.replay,
  };
  return Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [
      `WHITEWATER_${name}`,
      value.replaceAll('\0', '').slice(0, MOST_CHARACTERS),
    ]),
  );
}

/**
 * Returns null on success, or a description of the error. The output of the command goes to standard error.
 * `stop` ends the command.
 */
export async function runCommand(
  command: string,
  environment: { readonly [name: string]: string },
  stop: AbortSignal,
): Promise<string | null> {
  return new Promise((finish) => {
    const child = spawn(command, {
      shell: true,
      env: { ...process.env, ...environment },
      stdio: ['ignore', 2, 2],
      timeout: LIMIT_MS,
      signal: stop,
    });
    child.on('error', (error) => {
      finish(reasonOf(error));
    });
    child.on('close', (code, signal) => {
      if (code === 0) finish(null);
      else finish(code === null ? `it was ended by ${signal ?? 'a signal'}` : `it ended with ${code}`);
    });
  });
}
