/**
 * The code of a thread that starts a process and watches over it, while another thread waits for the answers of that
 * process and can do nothing else. It ends a process that takes too long for an answer or uses too much memory, and
 * reports why it ended.
 */
import { spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { type MessagePort, workerData } from 'node:worker_threads';

export interface WatchdogData {
  readonly command: readonly string[];
  /** The named pipes for its standard input and output. */
  readonly pipes: readonly [input: string, output: string];
  /** The members of `SHARED`. */
  readonly shared: Int32Array;
  /** Receives an `Ending`. */
  readonly port: MessagePort;
}

/** Why the process has ended, as half a sentence, and what it wrote to its error output. */
export interface Ending {
  readonly reason: string;
  /** Whether it was ended because it had reached a limit. */
  readonly isOverrun: boolean;
  readonly errors: string;
}

/** Indexes of the memory that both threads use. */
export const SHARED = {
  /** Counts the calls, so that it is odd while one is in progress. */
  calls: 0,
  /** Becomes 1 when the process has ended. */
  ended: 1,
  /** The id of the process. */
  pid: 2,
} as const;

export const ANSWER_LIMIT_S = 10;
export const MEMORY_LIMIT_MB = 4096;

const LOOK_MS = 250;
/** Of the process's error output, this much is kept. */
const KEPT_CHARACTERS = 4000;

function watch({ command: [program = '', ...words], pipes, shared, port }: WatchdogData): void {
  const [input, output] = [openSync(pipes[0], 'r'), openSync(pipes[1], 'w')];
  // In a group of its own, Ctrl-C does not reach it, so a campaign can finish its runs.
  const child = spawn(program, words, { stdio: [input, output, 'pipe'], detached: true });
  Atomics.store(shared, SHARED.pid, child.pid ?? 0);
  closeSync(input);
  closeSync(output);
  let errors = '';
  let why: string | null = null;
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors = errors.length > KEPT_CHARACTERS ? errors : errors + text;
  });
  const end = (reason: string): void => {
    clearInterval(look);
    port.postMessage({ reason, isOverrun: why !== null, errors: errors.slice(0, KEPT_CHARACTERS) } satisfies Ending);
    Atomics.store(shared, SHARED.ended, 1);
    Atomics.notify(shared, SHARED.ended);
  };
  child.on('error', (error) => {
    end(`can't be started (${error.message})`);
  });
  child.on('close', (code, signal) => {
    end(why ?? (signal === null ? `ended with exit code ${code ?? 0}` : `was ended by ${signal}`));
  });

  let [seen, since] = [0, Date.now()];
  const look = setInterval(() => {
    const calls = Atomics.load(shared, SHARED.calls);
    if (calls !== seen || calls % 2 === 0) [seen, since] = [calls, Date.now()];
    else if (Date.now() - since > ANSWER_LIMIT_S * 1000) why = `did not return for ${ANSWER_LIMIT_S} seconds`;
    if (memoryMb(child.pid) > MEMORY_LIMIT_MB) why = `used more than ${MEMORY_LIMIT_MB} MB of memory`;
    if (why !== null) endGroup(child.pid);
  }, LOOK_MS);
}

/** Ends a process and those that it has started, such as the program behind a script. */
export function endGroup(pid: number | undefined): void {
  if (pid === undefined || pid === 0) return;
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // They have ended.
  }
}

/** Only Linux reports the memory in a file. Elsewhere, there is no limit. */
function memoryMb(pid: number | undefined): number {
  try {
    const pages = readFileSync(`/proc/${pid ?? 0}/statm`, 'utf8').split(' ')[1];
    return (Number(pages) * 4096) / 2 ** 20;
  } catch {
    return 0;
  }
}

const data: unknown = workerData;
if (isWatchdogData(data)) watch(data);

function isWatchdogData(value: unknown): value is WatchdogData {
  return typeof value === 'object' && value !== null && 'pipes' in value;
}
