// Reads the commands and results in `released-48e1fbe`, and runs these commands with the current program.

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from '@photostructure/sqlite';
import { expect } from 'vitest';
import { programVersion } from '../../src/run/version.ts';
import { folder, root, whitewater } from '../cli/program.ts';

type Arguments = readonly string[];

interface Interface {
  readonly programVersion: string;
  readonly exports: Readonly<Record<string, readonly string[]>>;
  readonly flags: Readonly<Record<string, readonly string[]>>;
  readonly json: readonly { name: string; args: Arguments; code: number; fields: readonly string[] }[];
}

interface Results {
  readonly cases: readonly { name: string; args: Arguments; signature: string; digest: string }[];
  readonly campaigns: readonly { name: string; args: Arguments; result: { seeds: number } }[];
  readonly stored: readonly { name: string; args: Arguments; code: number; output: object }[];
  readonly resumed: readonly { name: string; id: string; result: object }[];
}

export const here = join('test', 'compat', 'released-48e1fbe');
export const released = JSON.parse(readFileSync(join(root, here, 'interface.json'), 'utf8')) as Interface;
export const results = JSON.parse(readFileSync(join(root, here, 'results.json'), 'utf8')) as Results;

/** A seed means the same run, and a case has the same digest, only in the version that recorded them. */
export const sameRuns = programVersion === released.programVersion;

const QUICK = ['a module on virtual time', 'a shared library with new members', 'a Maelstrom node'];

/** Each campaign starts a worker, so `npm test` runs only some of them. */
export const campaigns = {
  quick: results.campaigns.filter(({ name }) => QUICK.includes(name)),
  long: results.campaigns.filter(({ name }) => !QUICK.includes(name)),
};

export async function expectSameCampaign({ args, result }: Results['campaigns'][number]): Promise<void> {
  const { code, campaign } = await recorded([...args, '--jobs', '1', '--shrink-attempts', '0', '--out', '$OUT']);
  expect(campaign).toMatchObject(sameRuns ? result : { seeds: result.seeds, failed: 0, unknown: 0 });
  expect(code).toBe(0);
}

/** Runs a command. `$HERE` is the released folder, `$STORE` a copy of its store, and `$OUT` an empty folder. */
export async function recorded(args: Arguments): ReturnType<typeof whitewater> {
  const places = { $HERE: () => here, $STORE: copyOfStore, $OUT: folder, $LIBRARY: sharedLibrary };
  const filled = (word: string): string =>
    Object.entries(places).reduce((text, [name, place]) => text.replace(name, place), word);
  return whitewater(...args.map(filled), '--json', '--quiet');
}

/** The released binary. Other platforms build it from the released files. */
function sharedLibrary(): string {
  const sources = join(here, 'shared-library');
  if (process.platform === 'linux' && process.arch === 'x64') return join(sources, 'libraft-linux-x64.so');
  const file = join(folder(), 'libraft.so');
  execFileSync('cc', ['-shared', '-fPIC', '-o', file, join(sources, 'raft.c')]);
  return file;
}

/** A store names a library by its absolute path, so the copy gets the path that the library has in this checkout. */
export function copyOfStore(): string {
  const copy = folder();
  cpSync(join(root, here, 'store'), copy, { recursive: true });
  const database = new DatabaseSync(join(copy, 'whitewater.db'));
  const library = JSON.stringify(join(root, here, 'module', 'library.js'));
  const update = database.prepare('UPDATE campaigns SET settings = replace(settings, ?, ?)');
  update.run('"/tmp/project/module/library.js"', library);
  database.close();
  return copy;
}
