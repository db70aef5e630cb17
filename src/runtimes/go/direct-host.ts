/**
 * The host's side of direct-calls.ts: reads and writes standard streams and files, with the arguments on the stack of
 * the program.
 */
import { FileError, type Files } from '../files/files.ts';
import type { Machine } from '../program.ts';
import type { GoMemory } from './go-memory.ts';
import { OPERATION, OUTCOME } from './patches/direct-calls.ts';
import type { StandardInput } from './standard-input.ts';

/** Where arguments are on the stack: the file, and then a slice. */
const FILE = 8;
const SLICE = 16;

export interface OpenFile {
  position: number;
  /** All writes go to the end. */
  readonly appends: boolean;
}

export interface DirectHost {
  readonly machine: Machine;
  readonly input: StandardInput;
  /** Without folders. */
  readonly openFiles: Map<number, OpenFile>;
  /** The program runs within a call of its host. Then it must not pause. */
  readonly isNested: boolean;
}

/** Returns an `OUTCOME`. */
export function callDirectly(host: DirectHost, memory: GoMemory, operation: number, at: number): number {
  const file = memory.u32(at + FILE);
  if (file <= 2) return callStream(host, memory, operation, at, file);
  const opened = host.openFiles.get(file);
  if (opened === undefined) return OUTCOME.failed;
  try {
    return callFile(host.machine.files, memory, operation, at, opened);
  } catch (error) {
    if (error instanceof FileError) return OUTCOME.failed;
    throw error;
  }
}

function callStream(
  { machine, input, isNested }: DirectHost,
  memory: GoMemory,
  operation: number,
  at: number,
  file: number,
): number {
  if (operation === OPERATION.write && (file === 1 || file === 2)) {
    const bytes = memory.slice(at + SLICE);
    machine.print(file, bytes);
    return succeed(memory, at + 40, bytes.length);
  }
  if (operation !== OPERATION.read || file !== 0 || isNested) return OUTCOME.failed;
  const length = input.readNow(memory.slice(at + SLICE));
  return length === null ? OUTCOME.wait : succeed(memory, at + 40, length);
}

function callFile(files: Files, memory: GoMemory, operation: number, at: number, opened: OpenFile): number {
  const file = memory.u32(at + FILE);
  switch (operation) {
    case OPERATION.read: {
      const length = files.read(file, memory.slice(at + SLICE), opened.position);
      opened.position += length;
      return succeed(memory, at + 40, length);
    }
    case OPERATION.write: {
      const bytes = memory.slice(at + SLICE);
      files.write(file, bytes, opened.position);
      if (bytes.length > 0) opened.position = opened.appends ? files.statOf(file).size : opened.position + bytes.length;
      return succeed(memory, at + 40, bytes.length);
    }
    case OPERATION.readAt:
      return succeed(memory, at + 48, files.read(file, memory.slice(at + SLICE), memory.i64(at + 40)));
    case OPERATION.writeAt: {
      const bytes = memory.slice(at + SLICE);
      files.write(file, bytes, memory.i64(at + 40));
      return succeed(memory, at + 48, bytes.length);
    }
    default: {
      const origin = [0, opened.position, files.statOf(file).size][memory.u32(at + 24)] ?? NaN;
      const position = origin + memory.i64(at + 16);
      if (!(position >= 0)) return OUTCOME.failed;
      opened.position = position;
      return succeed(memory, at + 32, position);
    }
  }
}

/** Stores the number and no error, which has 16 bytes. */
function succeed(memory: GoMemory, at: number, result: number): number {
  memory.setI64(at, result);
  memory.setI64(at + 8, 0);
  memory.setI64(at + 16, 0);
  return OUTCOME.done;
}
