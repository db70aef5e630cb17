/**
 * The interface between a program with threads and timers of its own, and the virtual machine that it runs on. Types
 * only.
 *
 * A process runs only while one of its methods is called, and the call returns when all of its threads wait for
 * something. The same state of the machine and the same calls always produce the same run.
 */
import type { Micros } from '../protocol.ts';
import type { Files } from './files/files.ts';

/** A program that was loaded once, and can be started many times. */
export interface Program {
  /** Starts a process, and runs it until it waits. */
  start(machine: Machine): Process;
}

export interface Process {
  /** Appends to the standard input of the process. Null: the input ends. */
  read(input: Uint8Array | null): void;
  /** Runs the timers that are due. */
  wake(): void;
  /** When the next timer is due, on the monotonic clock; Infinity: none is set. */
  readonly wakeAtUs: Micros;
  /** Null: the process is running. */
  readonly exitCode: number | null;
  /**
   * The machine has crashed, or the run is over. Optional: releases resources that the garbage collector can't free.
   */
  stop?(): void;
}

/** What a process can use and request. */
export interface Machine {
  /** The words after the name of the program. */
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly files: Files;
  /**
   * Nanoseconds since the start of the run. The clock advances a little with each call, so that no two times are equal,
   * and a loop that waits for a time ends.
   */
  monotonicNs(): number;
  /** Nanoseconds since 1970. It advances in the same way. */
  wallNs(): bigint;
  /** Returns a random integer in [0, 2^32). */
  random(): number;
  /** The process writes to its standard output (1) or its error output (2). `bytes` are valid only during the call. */
  print(stream: 1 | 2, bytes: Uint8Array): void;
  /** Calls `done` when everything that was written to files so far is durable. The process continues meanwhile. */
  sync(done: () => void): void;
  /** Blocks the process until its writes are durable. Later requests take effect after that. */
  syncAndWait(): void;
}

/**
 * A process can't continue because of its own mistake, such as an error that it does not catch. The message says which.
 */
export class ProgramError extends Error {
  override readonly name = 'ProgramError';
}

/** A program can't be used at all, for example because it was built for another target. The message says what to do. */
export class ProgramLoadError extends Error {
  override readonly name = 'ProgramLoadError';
}
