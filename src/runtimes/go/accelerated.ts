/** Changes a Go program so that it does the same in less time. The changes are in `patches/` (ADR 22). */
import { directCalls } from './patches/direct-calls.ts';
import { largeStacks } from './patches/large-stacks.ts';
import { reusableMemory } from './patches/reusable-memory.ts';
import {
  functionNumbers,
  goVersion,
  importedFunctions,
  sectionsOf,
  tableStart,
  withInstructions,
} from './patches/wasm-format.ts';

/**
 * The patches depend on the arguments of functions in Go's runtime, and could corrupt the memory of another version. To
 * add a version, list it here and run `go-program.long.test.ts` with it, for example with `GOTOOLCHAIN=go1.25.3`.
 */
const TESTED_VERSIONS: readonly string[] = ['1.21', '1.22', '1.23', '1.24', '1.25', '1.26', '1.27'];

/**
 * Returns a file as it is if it is no Go program, was built with a version of Go that is not tested, or lacks the names
 * of its functions.
 */
export function accelerated(module: Uint8Array): Uint8Array {
  const sections = sectionsOf(module);
  if (!isTested(goVersion(module, sections))) return module;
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

/** All releases of a version count, but not its release candidates (`go1.26rc1`) or development builds. */
function isTested(release: string | null): boolean {
  return release !== null && TESTED_VERSIONS.some((version) => release.startsWith(`go${version}.`));
}
