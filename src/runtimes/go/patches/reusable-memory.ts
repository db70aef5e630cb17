/**
 * Lets a process use the memory of an earlier one, which is much faster than new memory. Memory can't become smaller,
 * and Go takes addresses from its size. So the instructions here keep the size that the process sees at a fixed
 * address, which Go never uses.
 */
import {
  aboveI32,
  addI32,
  type Code,
  equalI32,
  grow,
  i32,
  leave,
  loadI32,
  MEMORY_PAGES,
  stack,
  storeI32,
  subtractI32,
  when,
  whenCalled,
} from './instructions.ts';

/** The address of the number of pages. */
export const VISIBLE_PAGES = 16;
export const PAGE_BYTES = 0x1_0000;
/** A process can have a gigabyte, so that a mistake ends the process and not the simulator. */
const PAGES_MAX = 0x4000;

/** Returns the instructions for each function: growMemory(pages int32) int32, and currentMemory() int32. */
export function reusableMemory(): Readonly<Record<string, Code>> {
  const pages = loadI32(i32(VISIBLE_PAGES));
  const needed = addI32(pages, loadI32(stack(8)));
  const isRefused = equalI32(grow(subtractI32(needed, MEMORY_PAGES)), i32(-1));
  const refuse = [...storeI32(stack(16), i32(-1)), ...leave()];
  return {
    'runtime.growMemory': whenCalled([
      ...when(aboveI32(needed, i32(PAGES_MAX)), refuse),
      ...when(aboveI32(needed, MEMORY_PAGES), when(isRefused, refuse)),
      ...storeI32(stack(16), pages),
      ...storeI32(i32(VISIBLE_PAGES), needed),
      ...leave(),
    ]),
    'runtime.currentMemory': whenCalled([...storeI32(stack(8), pages), ...leave()]),
  };
}
