/**
 * Runs an executable file as the program of a node. Its process uses the real clock, so its runs can't be repeated: a
 * virtual second takes a real one, and the output is read every millisecond.
 */
import { execFileSync, spawn } from 'node:child_process';
import { accessSync, closeSync, constants, openSync, readFileSync, readSync, rmSync, writeSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { untrapped } from '../../io/trap.ts';
import type { Micros } from '../../protocol.ts';
import { type Machine, type Process, type Program, ProgramError, ProgramLoadError } from '../program.ts';
import { folderOf } from './process-folder.ts';
import { endGroup } from './watchdog.ts';

const POLL_US: Micros = 1000;
const PIPES = ['.in', '.out', '.err'] as const;
const EXIT_FILE = '.exit';
/** The shell opens the pipes, and says how the program has ended. */
const SCRIPT = `"$0" "$@" <${PIPES[0]} >${PIPES[1]} 2>${PIPES[2]}; echo $? >${EXIT_FILE}`;
/** During a run, the clock of this process is replaced. */
const realMs = performance.now.bind(performance);

/** Throws a `ProgramLoadError` if the file can't be executed. */
export function nativeProgram(file: string): Program {
  try {
    accessSync(file, constants.X_OK);
  } catch {
    throw new ProgramLoadError(
      "the file can't be executed; make it executable with chmod +x, or give a .js or .wasm file",
    );
  }
  return { start: (machine) => untrapped(() => new NativeProcess(resolve(file), machine)) };
}

class NativeProcess implements Process {
  wakeAtUs: Micros;
  exitCode: number | null = null;
  private readonly machine: Machine;
  private readonly folder: string;
  private readonly pid: number | undefined;
  private readonly pipes: readonly number[];
  private unsent: readonly Uint8Array[] = [];
  private readonly startedMs = realMs();
  private readonly startedNs: number;
  private readonly bytes = Buffer.alloc(1 << 16);

  constructor(file: string, machine: Machine) {
    this.machine = machine;
    this.startedNs = machine.monotonicNs();
    this.wakeAtUs = Math.ceil(this.startedNs / 1000) + POLL_US;
    this.folder = folderOf(machine);
    const paths = PIPES.map((name) => join(this.folder, name));
    for (const path of [...paths, join(this.folder, EXIT_FILE)]) rmSync(path, { force: true });
    execFileSync('mkfifo', paths);
    // Each pipe is opened for both directions, so that neither side waits until the other one has opened it.
    this.pipes = paths.map((path) => openSync(path, constants.O_RDWR | constants.O_NONBLOCK));
    const child = spawn('sh', ['-c', SCRIPT, file, ...machine.args], {
      cwd: this.folder,
      detached: true,
      stdio: 'ignore',
    });
    child.unref();
    this.pid = child.pid;
  }

  read(input: Uint8Array | null): void {
    if (input !== null) this.unsent = [...this.unsent, input];
    this.exchange();
  }

  wake(): void {
    const passedMs = (this.machine.monotonicNs() - this.startedNs) / 1e6;
    const aheadMs = passedMs - (realMs() - this.startedMs);
    if (aheadMs > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, aheadMs);
    this.exchange();
    this.wakeAtUs = Math.floor(this.machine.monotonicNs() / 1000) + POLL_US;
  }

  stop(): void {
    endGroup(this.pid);
    for (const pipe of this.pipes) closeSync(pipe);
  }

  private exchange(): void {
    const [input = 0, output = 0, errors = 0] = this.pipes;
    this.send(input);
    // The code is read first, because the program may still print something before it ends.
    const code = this.readExitCode();
    this.receive(output, 1);
    this.receive(errors, 2);
    this.exitCode = code;
  }

  private send(input: number): void {
    while (this.unsent.length > 0) {
      const [first = new Uint8Array(), ...rest] = this.unsent;
      const written = transferred(() => writeSync(input, first));
      this.unsent = written === first.length ? rest : [first.subarray(written), ...rest];
      if (written < first.length) return;
    }
  }

  private receive(pipe: number, stream: 1 | 2): void {
    for (;;) {
      const length = transferred(() => readSync(pipe, this.bytes, 0, this.bytes.length, null));
      if (length === 0) return;
      // A copy, because the machine keeps the beginning of a line until the rest arrives.
      this.machine.print(stream, new Uint8Array(this.bytes.subarray(0, length)));
    }
  }

  private readExitCode(): number | null {
    try {
      const text = readFileSync(join(this.folder, EXIT_FILE), 'utf8');
      return text === '' ? null : Number(text);
    } catch {
      return null;
    }
  }
}

/** Returns 0 if the pipe is full or empty. */
function transferred(transfer: () => number): number {
  try {
    return transfer();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EAGAIN') return 0;
    throw new ProgramError(`can't be reached: ${error instanceof Error ? error.message : String(error)}`);
  }
}
