// A machine for tests: a clock that only the test moves, files in memory, and everything that a program has printed.

import { MemoryFiles } from '../../src/runtimes/files/memory-files.ts';
import type { Machine, Process, Program } from '../../src/runtimes/program.ts';

const decoder = new TextDecoder();
const encoder = new TextEncoder();

export class TestMachine implements Machine {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly files = new MemoryFiles([]);
  /** Calls that wait until the test completes them. */
  readonly syncs: (() => void)[] = [];
  readonly printed = { 1: '', 2: '' };
  nowNs = 0;
  private state: number;

  constructor({
    seed = 1,
    args = [],
    environment = {},
  }: { seed?: number; args?: readonly string[]; environment?: Readonly<Record<string, string>> } = {}) {
    this.state = seed;
    this.args = args;
    this.environment = environment;
  }

  monotonicNs(): number {
    return ++this.nowNs;
  }

  wallNs(): bigint {
    return 1_700_000_000_000_000_000n + BigInt(this.monotonicNs());
  }

  random(): number {
    this.state = (Math.imul(this.state, 1_664_525) + 1_013_904_223) >>> 0;
    return this.state;
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    this.printed[stream] += decoder.decode(bytes);
  }

  sync(done: () => void): void {
    this.syncs.push(done);
  }

  syncAndWait(): void {}
}

/** Runs timers until the time is over, or the process ends. Every sync takes no time. */
export function runFor(process: Process, machine: TestMachine, milliseconds: number): void {
  const endNs = machine.nowNs + milliseconds * 1e6;
  while (process.exitCode === null) {
    const sync = machine.syncs.shift();
    if (sync !== undefined) {
      sync();
      continue;
    }
    const nextNs = process.wakeAtUs * 1000;
    if (nextNs > endNs) break;
    machine.nowNs = Math.max(machine.nowNs, nextNs);
    process.wake();
  }
}

/** Runs a program that ends by itself. */
export function completed(
  program: Program,
  machine: TestMachine,
  input = '',
): { readonly exitCode: number | null; readonly output: string; readonly errors: string } {
  const process = program.start(machine);
  if (input !== '') process.read(encoder.encode(input));
  process.read(null);
  runFor(process, machine, 60_000);
  return { exitCode: process.exitCode, output: machine.printed[1], errors: machine.printed[2] };
}
