// Kills campaigns, and goes on with them.

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Ended, ended, start, whitewater } from '../cli/program.ts';

/** As `kill -9` does: the process has no say in it. */
export async function killed(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}

/** Starts a campaign, kills it after each of these times, and lets it come to its end then. */
export async function resumedToTheEnd(
  args: readonly string[],
  out: string,
  afterMs: readonly number[],
): Promise<Ended> {
  let next = args;
  for (const ms of afterMs) {
    const child = start(...next, '--json');
    // What it prints is read, so that it never waits for that.
    void ended(child);
    await sleep(ms);
    await killed(child);
    // It may have been killed before it was there.
    if (existsSync(join(out, 'whitewater.db'))) next = ['campaign', '--resume', 'last', '--out', out];
  }
  return whitewater(...next, '--json');
}
