/** Changes a Go program so that it does the same in less time. */
import { directCalls } from './patches/direct-calls.ts';
import { largeStacks } from './patches/large-stacks.ts';
import { reusableMemory } from './patches/reusable-memory.ts';
import { functionNumbers, importedFunctions, sectionsOf, tableStart, withInstructions } from './patches/wasm-format.ts';

/** Files that are no Go programs, or lack the names of their functions, are returned as they are. */
export function accelerated(module: Uint8Array): Uint8Array {
  const sections = sectionsOf(module);
  const imports = importedFunctions(module, sections) ?? [];
  const wasmWrite = imports.indexOf('runtime.wasmWrite');
  const table = tableStart(module, sections, imports.length);
  const numbers = functionNumbers(module, sections);
  const [read, handleEvent] = [numbers.get('syscall.Read'), numbers.get('runtime.handleEvent')];
  if (wasmWrite < 0 || table === null || read === undefined || handleEvent === undefined) return module;
  // Go knows functions by their places in the table, which have the order of their numbers.
  const addressOfRead = (table + read - imports.length) * 0x1_0000;
  const changes = { ...directCalls({ wasmWrite, handleEvent, addressOfRead }), ...reusableMemory(), ...largeStacks() };
  // Programs contain only the functions that they use.
  return withInstructions(
    module,
    sections,
    new Map(
      Object.entries(changes).flatMap(([name, code]) => {
        const number = numbers.get(name);
        return number === undefined ? [] : [[number - imports.length, code]];
      }),
    ),
  );
}
