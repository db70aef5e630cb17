/** The virtual machine of a node that runs a program: its clock, its random numbers and its files. */
import { mix32, wordsFrom } from '../../../base/random.ts';
import type { FileRecord } from '../../../runtimes/files/files.ts';
import { MemoryFiles } from '../../../runtimes/files/memory-files.ts';
import { type MachineOwner, VirtualMachine } from '../../../runtimes/machine.ts';

/** 2025-01-01 in nanoseconds since 1970: the start of each run. */
const EPOCH_NS = 1_735_689_600n * 1_000_000_000n;
/** The wall clocks of machines differ by up to this time, so that programs can use them as seeds of random numbers. */
const MOST_AHEAD_NS = 10_000_000;
const STEP_NS = 100;
/** A process that prints more than this before it waits for something would never wait. */
const OUTPUT_MAX_MIB = 16;

/** `durable` are the records that were durable when the node crashed. `seed` is an integer from 0 to 2^32 - 1. */
export function nodeMachine(durable: readonly FileRecord[], seed: number, owner: MachineOwner): VirtualMachine {
  const epochNs = EPOCH_NS + BigInt((mix32(seed) >>> 0) % MOST_AHEAD_NS);
  return new VirtualMachine(
    {
      clock: { epochNs, stepNs: STEP_NS, firstStepNs: STEP_NS },
      random: wordsFrom(seed),
      outputMaxMib: OUTPUT_MAX_MIB,
      files: new MemoryFiles(durable, 'tmp'),
    },
    owner,
  );
}
