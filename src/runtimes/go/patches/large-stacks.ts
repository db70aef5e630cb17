/**
 * Gives goroutines stacks that seldom have to grow. Go starts with 2 KiB, and moves the stack whenever it needs twice
 * as much. That is slow in WebAssembly, and it happens several times in each goroutine that decodes a line of JSON.
 */
import { aboveI32, type Code, i32, leave, loadI32, stack, storeI32, when, whenCalled } from './instructions.ts';

/** A power of two, like every size of a stack. */
const SMALLEST_STACK_BYTES = 8192;

/** Returns the instructions for each function: stackalloc(bytes uint32) stack, and shrinkstack(goroutine). */
export function largeStacks(): Readonly<Record<string, Code>> {
  const [bytes, smallest] = [stack(8), i32(SMALLEST_STACK_BYTES)];
  return {
    'runtime.stackalloc': whenCalled(when(aboveI32(smallest, loadI32(bytes)), storeI32(bytes, smallest))),
    // Stacks never shrink. Otherwise each garbage collection would copy those that have the smallest size already.
    'runtime.shrinkstack': whenCalled(leave()),
  };
}
