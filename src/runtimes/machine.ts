/**
 * The virtual machine of one process: of a Maelstrom node, or of a node of a library in Go or JavaScript. Its owner
 * sets the time before each call of the process, and executes what the process requests.
 */
import type { Micros } from '../protocol.ts';
import type { FileRecord } from './files/files.ts';
import { MemoryFiles } from './files/memory-files.ts';
import { type Machine, ProgramError } from './program.ts';

/** An owner without the optional methods has no disk. Then a sync takes no time, and a crash loses all files. */
export interface MachineOwner {
  /** `bytes` are valid only during the call. */
  print(stream: 1 | 2, bytes: Uint8Array): void;
  /** Writes records to the disk, and calls `done` when they and all earlier ones are durable. */
  persist?(records: readonly FileRecord[], done: () => void): void;
  /** Blocks the process until its writes are durable. Later requests take effect after that. */
  persistAndWait?(records: readonly FileRecord[]): void;
}

/** Programs can see these values, so a change of one changes their runs, and breaks saved cases. */
export interface MachineClock {
  /** The wall clock at the start of a run, in nanoseconds since 1970. */
  readonly epochNs: bigint;
  /** Each read of the clock advances it by this much. */
  readonly stepNs: number;
  /** How much the first read after `setTime` adds to the time that was set. */
  readonly firstStepNs: number;
}

export interface MachineSettings {
  readonly clock: MachineClock;
  /** Returns a random integer in [0, 2^32). */
  readonly random: () => number;
  /** A process that prints more than this between two calls of `setTime` gets a `ProgramError`. Default: no limit. */
  readonly outputMaxMib?: number;
  /** Default: no files. */
  readonly files?: MemoryFiles;
  readonly environment?: Readonly<Record<string, string>>;
}

/** The epoch of the nodes of libraries: 14 November 2023. */
export const LIBRARY_EPOCH_NS = 1_700_000_000_000_000_000n;
const NS_PER_US = 1000;
const BYTES_PER_MIB = 1024 * 1024;

export class VirtualMachine implements Machine {
  readonly args: readonly string[] = [];
  readonly environment: Readonly<Record<string, string>>;
  readonly files: MemoryFiles;
  readonly random: () => number;
  private readonly clock: MachineClock;
  private readonly outputMaxMib: number;
  private readonly owner: MachineOwner;
  /** The next read of the monotonic clock returns this time and one step. */
  private ns = 0;
  /** By how much the wall clock is ahead of the monotonic one, besides the epoch. */
  private wallAheadUs: Micros = 0;
  /** Bytes since the last call of `setTime`. */
  private printed = 0;

  constructor(settings: MachineSettings, owner: MachineOwner) {
    this.environment = settings.environment ?? {};
    this.files = settings.files ?? new MemoryFiles([]);
    this.random = settings.random;
    this.clock = settings.clock;
    this.outputMaxMib = settings.outputMaxMib ?? Infinity;
    this.owner = owner;
  }

  /** Sets both clocks. The monotonic one never goes back, even if many reads have advanced it beyond `nowUs`. */
  setTime(nowUs: Micros, wallUs: Micros = nowUs): void {
    this.ns = Math.max(this.ns, nowUs * NS_PER_US + this.clock.firstStepNs - this.clock.stepNs);
    this.wallAheadUs = wallUs - nowUs;
    this.printed = 0;
  }

  monotonicNs(): number {
    this.ns += this.clock.stepNs;
    return this.ns;
  }

  wallNs(): bigint {
    return this.clock.epochNs + BigInt(this.monotonicNs()) + BigInt(this.wallAheadUs) * 1000n;
  }

  print(stream: 1 | 2, bytes: Uint8Array): void {
    this.printed += bytes.length;
    if (this.printed > this.outputMaxMib * BYTES_PER_MIB) {
      throw new ProgramError(
        `printed more than ${this.outputMaxMib} MiB without waiting for anything, probably in a loop that never ends`,
      );
    }
    this.owner.print(stream, bytes);
  }

  sync(done: () => void): void {
    const records = this.files.takeRecords();
    if (this.owner.persist === undefined) done();
    else this.owner.persist(records, done);
  }

  syncAndWait(): void {
    const records = this.files.takeRecords();
    this.owner.persistAndWait?.(records);
  }
}
