/**
 * A machine for a program in tests: it collects what the program prints, and its clock advances only when the test says
 * so.
 */
import type { Files } from '../../src/runtimes/files/files.ts';
import { MemoryFiles } from '../../src/runtimes/files/memory-files.ts';
import type { Machine, Process, Program } from '../../src/runtimes/program.ts';

interface Options {
  readonly args?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly files?: Files;
  readonly seed?: number;
}

/** Nanoseconds that pass with each look at a clock. */
const LOOK_NS = 100;
const START_NS = 1_700_000_000_000_000_000n;

export class TestMachine implements Machine {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly files: Files;
  output = '';
  errors = '';
  /** What the process requested, in order. */
  readonly requests: string[] = [];
  readonly synced: (() => void)[] = [];
  private nowNs = 0;
  private state: number;

  constructor({ args = [], environment = {}, files = new MemoryFiles([]), seed = 1 }: Options = {}) {
    this.args = args;
    this.environment = environment;
    this.files = files;
    this.state = seed;
  }

  monotonicNs(): number {
    return (this.nowNs += LOOK_NS);
  }

  wallNs(): bigint {
    return START_NS + BigInt(this.monotonicNs());
  }

  random(): number {
    this.state = (Math.imul(this.state, 1664525) + 1013904223) >>> 0;
    return this.state;
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    const text = new TextDecoder().decode(bytes);
    this.requests.push(`print ${text.trimEnd()}`);
    if (stream === 1) this.output += text;
    else this.errors += text;
  }

  sync(done: () => void): void {
    this.requests.push('sync');
    this.synced.push(done);
  }

  syncAndWait(): void {
    this.requests.push('syncAndWait');
  }

  get nowMs(): number {
    return Math.floor(this.nowNs / 1e6);
  }

  /** Runs the process until this time. */
  runUntil(process: Process, ms: number): void {
    while (process.exitCode === null && process.wakeAtUs <= 1000 * ms) this.wake(process);
    this.nowNs = Math.max(this.nowNs, 1e6 * ms);
  }

  /** Runs the process for this time, or until it ends. Every sync takes no time. */
  runFor(process: Process, ms: number): void {
    const endUs = this.nowNs / 1000 + ms * 1000;
    while (process.exitCode === null && (this.synced.length > 0 || process.wakeAtUs <= endUs)) {
      const done = this.synced.shift();
      if (done === undefined) this.wake(process);
      else done();
    }
  }

  private wake(process: Process): void {
    this.nowNs = Math.max(this.nowNs, 1000 * process.wakeAtUs);
    process.wake();
  }
}

export function lines(...texts: readonly string[]): Uint8Array {
  return new TextEncoder().encode(texts.map((text) => `${text}\n`).join(''));
}

/** Starts the program, feeds the lines one by one, ends its input, and lets it run for a minute. */
export function runProgram(
  program: Program,
  input: readonly string[],
  machine = new TestMachine(),
): { machine: TestMachine; exitCode: number | null } {
  const process = program.start(machine);
  for (const line of input) process.read(lines(line));
  process.read(null);
  machine.runUntil(process, 60_000);
  return { machine, exitCode: process.exitCode };
}

/** Runs a program that ends by itself, without input. */
export function completed(
  program: Program,
  machine: TestMachine,
): { readonly exitCode: number | null; readonly output: string; readonly errors: string } {
  const process = program.start(machine);
  process.read(null);
  machine.runFor(process, 60_000);
  return { exitCode: process.exitCode, output: machine.output, errors: machine.errors };
}
