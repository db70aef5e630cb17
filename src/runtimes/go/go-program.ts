/**
 * Runs ordinary Go programs that were built with `GOOS=js GOARCH=wasm`. All versions from Go 1.21 have the same
 * interface.
 */
import { type Program, ProgramLoadError } from '../program.ts';
import { accelerated } from './accelerated.ts';
import { GoInstances } from './go-instance.ts';
import { GoProcess } from './go-process.ts';

const BUILD = 'build the program with GOOS=js GOARCH=wasm go build -o node.wasm .';

/** Throws a `ProgramLoadError` if the file is no such program. */
export function loadGoProgram(file: Uint8Array): Program {
  return goProgram(compiled(accelerated(file)));
}

/**
 * For modules that were compiled elsewhere, because browsers compile large modules only with `WebAssembly.compile`.
 * Call `accelerated` before. Throws a `ProgramLoadError` if the module is no Go program.
 */
export function goProgram(module: WebAssembly.Module): Program {
  const found = otherTarget(module);
  if (found !== null) throw new ProgramLoadError(`${found}; ${BUILD}`);
  const instances = new GoInstances(module);
  return { start: (machine) => new GoProcess(instances, machine) };
}

function compiled(file: Uint8Array): WebAssembly.Module {
  try {
    return new WebAssembly.Module(file);
  } catch (error) {
    throw new ProgramLoadError(
      `it is no valid WebAssembly module (${error instanceof Error ? error.message : String(error)}); ${BUILD}`,
    );
  }
}

/** Says what the module is instead of a Go program for JavaScript. */
function otherTarget(module: WebAssembly.Module): string | null {
  const imports = [...new Set(WebAssembly.Module.imports(module).map((each) => each.module))];
  const exports = new Set(WebAssembly.Module.exports(module).map(({ name }) => name));
  if (imports.some((name) => name.startsWith('wasi'))) {
    return 'it was built for WASI (GOOS=wasip1 or another compiler), and not for JavaScript';
  }
  const hasGoImports = imports.some((name) => name === 'gojs' || name === 'go');
  if (!['mem', 'run', 'resume', 'getsp'].every((name) => exports.has(name))) {
    return hasGoImports
      ? 'it was built with TinyGo, and not with the ordinary Go compiler'
      : 'it is a WebAssembly module, but no Go program';
  }
  const others = imports.filter((name) => name !== 'gojs' && name !== 'go');
  return others.length > 0 ? `it imports functions from ${others.join(', ')}, which do not exist here` : null;
}
