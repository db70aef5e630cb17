// Runs the compiled program from the root of the repository. `whitewater` calls it in this process, which is quick;
// `spawned` and `start` start dist/cli/main.js as a process of its own, for tests of signals, crashes and code that
// ends the program.

import { type ChildProcess, spawn } from 'node:child_process';
import { Console } from 'node:console';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { MutantsResult } from '../../src/campaign/results/mutants-result.ts';
import type { CampaignSummary, FoundViolation } from '../../src/campaign/results/summary-type.ts';
import type { BisectResult } from '../../src/debug/bisect/bisect-result.ts';
import type { HistoryResult } from '../../src/history/verdicts/verdict.ts';
import type { CorpusResult, ReplayResult } from '../../src/run/replay-result.ts';

export { folder } from '../support/folder.ts';
export const root = fileURLToPath(new URL('../..', import.meta.url));
const main = join('dist', 'cli', 'main.js');

export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** Standard output as the one JSON document that it must be: that of each command. */
  readonly campaign: CampaignSummary;
  readonly replay: ReplayResult;
  readonly corpus: CorpusResult;
  readonly bisect: BisectResult;
  readonly mutants: MutantsResult;
  readonly histories: readonly HistoryResult[];
}

/**
 * Runs the program with these arguments in this process, and resolves when it has ended. Calls run one after the other.
 */
export async function whitewater(...args: readonly string[]): Promise<Ended> {
  const run = lastCall.then(async () => inThisProcess(args));
  lastCall = run.catch(() => undefined);
  return run;
}

let lastCall: Promise<unknown> = Promise.resolve();

/**
 * Standard output, the exit code and the global console belong to the whole process, so they are taken over for one
 * call and then restored.
 */
async function inThisProcess(args: readonly string[]): Promise<Ended> {
  const { main: run } = (await import('../../dist/cli/program.js')) as {
    readonly main: (argv: readonly string[]) => Promise<number>;
  };
  const written = { stdout: '', stderr: '' };
  const writers = {
    stdout: Reflect.get(process.stdout, 'write') as unknown,
    stderr: Reflect.get(process.stderr, 'write') as unknown,
  };
  const { argv, exitCode } = process;
  const methods = { ...console };
  const { NO_COLOR: noColor } = process.env;
  for (const name of ['stdout', 'stderr'] as const) {
    process[name].write = (data: string | Uint8Array): boolean => {
      written[name] += typeof data === 'string' ? data : Buffer.from(data).toString();
      return true;
    };
  }
  Object.assign(console, new Console(process.stdout, process.stderr));
  process.argv = [process.execPath, join(root, main), ...args];
  process.exitCode = undefined;
  process.env['NO_COLOR'] = '1';
  try {
    return endOf(await run(args), null, written.stdout, written.stderr);
  } finally {
    Object.assign(process.stdout, { write: writers.stdout });
    Object.assign(process.stderr, { write: writers.stderr });
    Object.assign(console, methods);
    process.argv = argv;
    process.exitCode = exitCode;
    if (noColor === undefined) delete process.env['NO_COLOR'];
    else process.env['NO_COLOR'] = noColor;
  }
}

/** Runs the program with these arguments in a process of its own. */
export async function spawned(...args: readonly string[]): Promise<Ended> {
  return ended(start(...args));
}

/** Starts the program in a process of its own; `ended` waits for its end. */
export function start(...args: readonly string[]): ChildProcess {
  return startWith({}, ...args);
}

/** The same, with more environment variables. */
export function startWith(environment: Readonly<Record<string, string>>, ...args: readonly string[]): ChildProcess {
  return spawn(process.execPath, [main, ...args], {
    cwd: root,
    env: { ...process.env, NO_COLOR: '1', ...environment },
  });
}

export async function ended(child: ChildProcess): Promise<Ended> {
  let stdout = '';
  let stderr = '';
  child.stdout?.on('data', (data: Buffer) => {
    stdout += data.toString();
  });
  child.stderr?.on('data', (data: Buffer) => {
    stderr += data.toString();
  });
  const [code, signal] = await new Promise<[number | null, string | null]>((resolve) => {
    child.on('close', (...how) => {
      resolve(how);
    });
  });
  return endOf(code, signal, stdout, stderr);
}

function endOf(code: number | null, signal: string | null, stdout: string, stderr: string): Ended {
  const json = (): unknown => {
    if (stdout === '') throw new Error(`no JSON: exit ${code ?? signal ?? ''}, ${stderr}`);
    return JSON.parse(stdout);
  };
  return {
    code,
    stdout,
    stderr,
    get campaign() {
      return json() as CampaignSummary;
    },
    get replay() {
      return json() as ReplayResult;
    },
    get corpus() {
      return json() as CorpusResult;
    },
    get bisect() {
      return json() as BisectResult;
    },
    get mutants() {
      return json() as MutantsResult;
    },
    get histories() {
      return json() as readonly HistoryResult[];
    },
  };
}

/** A command that the program printed, run as it stands. */
export async function printed(command: string, ...more: readonly string[]): Promise<Ended> {
  const [node, script, ...args] = command.split(' ');
  if (node !== 'node' || script !== main) throw new Error(`no command of this program: ${command}`);
  return whitewater(...args, ...more);
}

/** The case files in a folder: what a campaign leaves there besides is none. */
export function caseNames(path: string): readonly string[] {
  return readdirSync(path)
    .filter((name) => name.endsWith('.json') && name !== 'campaign.json')
    .sort();
}

/** Without what a clock decides. */
export function timeless(json: object): object {
  const isTime = (key: string): boolean => /^wall|PerSecond$|^seconds$/.test(key);
  return JSON.parse(JSON.stringify(json, (key, value: unknown) => (isTime(key) ? undefined : value))) as object;
}

/** The first violation that a campaign has found. */
export function firstFound({ campaign }: Ended): FoundViolation {
  const [found] = campaign.violations;
  if (found === undefined) throw new Error('nothing was found');
  return found;
}
