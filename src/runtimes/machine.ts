/**
 * The virtual machine of one process. Its owner says what time it is before each call of the process, and executes what
 * the process requests.
 */
import type { Micros } from '../protocol.ts';
import { mix32, wordsFrom } from '../base/random.ts';
import type { FileRecord } from './files/files.ts';
import { MemoryFiles } from './files/memory-files.ts';
import { type Machine, ProgramError } from './program.ts';

export interface MachineOwner {
  print(stream: 1 | 2, bytes: Uint8Array): void;
  /** Writes records to the disk, and calls `done` when they and all earlier ones are durable. */
  persist(records: readonly FileRecord[], done: () => void): void;
  /** Blocks the process until its writes are durable. Later requests take effect after that. */
  persistAndWait(records: readonly FileRecord[]): void;
}

export interface MachineSettings {
  readonly args: readonly string[];
  /** The records that were durable when the machine crashed. */
  readonly durable: readonly FileRecord[];
  /** An integer from 0 to 2^32 - 1. */
  readonly seed: number;
}

/** 2025-01-01 in nanoseconds since 1970: the start of each run. */
const EPOCH_NS = 1_735_689_600n * 1_000_000_000n;
/** The wall clocks of machines differ by up to this time, so that programs can use them as seeds of random numbers. */
const MOST_AHEAD_NS = 10_000_000;
/** Each read of the clock advances it by this much. */
const CALL_NS = 100;
/** A process that prints more than this before it waits for something would never wait. */
const MOST_PRINTED_MIB = 16;

export class VirtualMachine implements Machine {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>> = {};
  readonly files: MemoryFiles;
  private readonly owner: MachineOwner;
  private ns = 0;
  /** By how much the wall clock is ahead of the monotonic one, besides `offsetNs`. */
  private wallAheadUs: Micros = 0;
  private readonly offsetNs: number;
  /** Bytes since the last call of `setTime`. */
  private printed = 0;
  readonly random: () => number;

  constructor({ args, durable, seed }: MachineSettings, owner: MachineOwner) {
    this.args = args;
    this.files = new MemoryFiles(durable, 'tmp');
    this.random = wordsFrom(seed);
    this.offsetNs = (mix32(seed) >>> 0) % MOST_AHEAD_NS;
    this.owner = owner;
  }

  /** Sets both clocks. The monotonic one never goes back. */
  setTime(nowUs: Micros, wallUs: Micros): void {
    this.ns = Math.max(this.ns, nowUs * 1000);
    this.wallAheadUs = wallUs - nowUs;
    this.printed = 0;
  }

  monotonicNs(): number {
    this.ns += CALL_NS;
    return this.ns;
  }

  wallNs(): bigint {
    return EPOCH_NS + BigInt(this.monotonicNs() + this.offsetNs) + BigInt(this.wallAheadUs) * 1000n;
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    this.printed += bytes.length;
    if (this.printed > MOST_PRINTED_MIB * 1024 * 1024) {
      throw new ProgramError(
        `printed more than ${MOST_PRINTED_MIB} MiB without waiting for anything, probably in a loop that never ends`,
      );
    }
    this.owner.print(stream, bytes);
  }

  sync(done: () => void): void {
    this.owner.persist(this.files.takeRecords(), done);
  }

  syncAndWait(): void {
    this.owner.persistAndWait(this.files.takeRecords());
  }
}
