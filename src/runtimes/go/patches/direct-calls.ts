/**
 * Makes reading and writing fast. Go implements the functions of its package `syscall` with many calls of JavaScript, a
 * callback and several changes of goroutines, which takes longer than most programs need for a line. So instructions
 * are inserted at their beginnings, which call the host once. They use the function `runtime.wasmWrite`, which every Go
 * program imports, and two fixed addresses that Go never uses: one has the operation, and one its outcome. If the host
 * fails, the original instructions follow, and find the error.
 *
 * If there is no input, `syscall.Read` calls `runtime.handleEvent`, as the host does with `resume`. That function finds
 * no event, lets all other goroutines run until they wait, and then pauses the program. Its return address is the
 * beginning of `syscall.Read`. When the host resumes the program, `runtime.handleEvent` begins again in the same place.
 * If there is input, it returns from `syscall.Read` with it. Otherwise it handles the event.
 */
import {
  call,
  type Code,
  equalI32,
  equalI64,
  i32,
  i64,
  leave,
  loadI32,
  loadI64,
  moveStackPointer,
  RETURN,
  stack,
  storeI32,
  storeI64,
  when,
  whenCalled,
} from './instructions.ts';

/** Addresses. The host stores 0 as the operation, because the runtime itself also calls `runtime.wasmWrite`. */
export const DIRECT_CALL = { operation: 20, outcome: 24 } as const;
export const OPERATION = { read: 1, write: 2, readAt: 3, writeAt: 4, seek: 5 } as const;
export const OUTCOME = { done: 0, wait: -1, failed: -2 } as const;

export interface CalledFunctions {
  /** The numbers of functions. */
  readonly wasmWrite: number;
  readonly handleEvent: number;
  /** What means the beginning of `syscall.Read` as a return address. */
  readonly addressOfRead: number;
}

/** Returns the instructions for each function. */
export function directCalls({
  wasmWrite,
  handleEvent,
  addressOfRead,
}: CalledFunctions): Readonly<Record<string, Code>> {
  const has = (outcome: number) => equalI32(loadI32(i32(DIRECT_CALL.outcome)), i32(outcome));
  /** Returns from the function if the host succeeds. Its return address is `depth` bytes from the stack pointer. */
  const attempt = (operation: number, depth = 0) => [
    ...storeI32(i32(DIRECT_CALL.operation), i32(operation)),
    ...stack(depth),
    ...call(wasmWrite),
    ...when(has(OUTCOME.done), leave(depth)),
  ];
  const wait = [...moveStackPointer(-8), ...storeI64(0, i64(addressOfRead)), ...i32(0), ...call(handleEvent), RETURN];
  return {
    'syscall.Read': whenCalled([...attempt(OPERATION.read), ...when(has(OUTCOME.wait), wait)]),
    'syscall.Write': whenCalled(attempt(OPERATION.write)),
    'syscall.Pread': whenCalled(attempt(OPERATION.readAt)),
    'syscall.Pwrite': whenCalled(attempt(OPERATION.writeAt)),
    'syscall.Seek': whenCalled(attempt(OPERATION.seek)),
    'runtime.handleEvent': whenCalled(when(equalI64(loadI64(0), i64(addressOfRead)), attempt(OPERATION.read, 8))),
  };
}
