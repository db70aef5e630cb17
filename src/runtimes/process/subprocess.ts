/**
 * A process that this one asks and waits for, without promises, because a run is synchronous. `watchdog.ts` watches
 * over it in a thread of its own.
 */
import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { packagePath } from '../../io/package-files.ts';
import { untrapped } from '../../io/trap.ts';
import { LibraryFailure, LibraryOverrun } from '../binary-interface/channel.ts';
import { firstLines } from '../binary-interface/first-lines.ts';
import { endGroup, type Ending, SHARED, type WatchdogData } from './watchdog.ts';

const WATCHDOG = packagePath('dist/runtimes/process/watchdog.js');

/**
 * Starts a process, also during a run. It ends with this process at the latest, or earlier when `ended` is aborted.
 */
export function startSubprocess(command: readonly string[], ended?: AbortSignal): Subprocess {
  return untrapped(() => new Subprocess(command, ended));
}

/** How long to wait for the reason after a process has closed its pipes. */
const REASON_MS = 5000;

export type { Subprocess };

class Subprocess {
  /** File descriptors: what is written to `input` is the standard input of the process. */
  readonly input: number;
  readonly output: number;
  private readonly shared = new Int32Array(new SharedArrayBuffer(4 * Object.keys(SHARED).length));
  private readonly endings = new MessageChannel();
  private readonly ended: AbortSignal | undefined;
  private isOver = false;

  constructor(command: readonly string[], ended: AbortSignal | undefined) {
    this.ended = ended;
    const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
    try {
      const pipes = [join(folder, 'in'), join(folder, 'out')] as const;
      execFileSync('mkfifo', pipes);
      const { port1, port2 } = this.endings;
      const workerData: WatchdogData = { command, pipes, shared: this.shared, port: port2 };
      new Worker(WATCHDOG, { workerData, transferList: [port2] }).unref();
      port1.unref();
      this.input = openSync(pipes[0], 'w');
      this.output = openSync(pipes[1], 'r');
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
    process.once('exit', this.end);
    ended?.addEventListener('abort', this.end);
  }

  /**
   * Returns the answer of the process. `exchange` sends the question and receives the answer, or null if the process
   * has closed its pipe. If there is no answer, or if `exchange` throws a `LibraryFailure`, the process is ended, and
   * the error says why.
   */
  ask<T extends object | string>(exchange: () => T | null): T {
    const answer = this.during(exchange);
    if (answer !== null && !(answer instanceof LibraryFailure)) return answer;
    const failure = answer ?? this.explanation();
    this.end();
    throw failure;
  }

  /** Between the two counts, the process must answer. */
  private during<T>(exchange: () => T | null): T | LibraryFailure | null {
    Atomics.add(this.shared, SHARED.calls, 1);
    try {
      return exchange();
    } catch (error) {
      return error instanceof LibraryFailure ? error : null;
    } finally {
      Atomics.add(this.shared, SHARED.calls, 1);
    }
  }

  private explanation(): Error {
    Atomics.wait(this.shared, SHARED.ended, 0, REASON_MS);
    const received: unknown = receiveMessageOnPort(this.endings.port1)?.message;
    const { reason, isOverrun, errors } = isEnding(received) ? received : CLOSED;
    const message = `its process ${reason}${errors.trim() === '' ? '' : `: ${firstLines(errors)}`}`;
    return isOverrun ? new LibraryOverrun(message) : new LibraryFailure(message);
  }

  /** Ends the process if it is still running. */
  readonly end = (): void => {
    if (this.isOver) return;
    this.isOver = true;
    process.off('exit', this.end);
    this.ended?.removeEventListener('abort', this.end);
    closeSync(this.input);
    closeSync(this.output);
    if (Atomics.load(this.shared, SHARED.ended) === 0) endGroup(Atomics.load(this.shared, SHARED.pid));
  };
}

const CLOSED: Ending = { reason: 'has closed its output', isOverrun: false, errors: '' };

function isEnding(value: unknown): value is Ending {
  return typeof value === 'object' && value !== null && 'reason' in value && 'errors' in value;
}
