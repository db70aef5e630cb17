/**
 * Loads the code of a user's own system, for a page that shows a recording of its run. The page uses the code only
 * if it computes the same run as the recorded one.
 */
import type { RunView } from '../../report/recording/run-view.ts';
import { run } from '../../run/run.ts';
import { wasmChannel } from '../../runtimes/wasi/wasm-library.ts';
import type { System } from '../../system-interface/system.ts';
import { foreignLibrary } from '../../systems/library/binary/foreign-library.ts';
import { runModule } from './user-module.ts';

export type OwnSystem =
  | { readonly system: System; readonly limitation: null }
  /** `limitation` is a sentence that says why the page has only the recording. */
  | { readonly system: null; readonly limitation: string };

export type OwnCode =
  /** The body of a CommonJS module. */
  | { readonly type: 'module'; readonly code: string }
  /** A library that was compiled to WebAssembly. */
  | { readonly type: 'wasm'; readonly bytes: ArrayBuffer }
  /** The page contains no code. `reason` is the end of a sentence. */
  | { readonly type: 'none'; readonly reason: string | undefined };

export async function loadOwnSystem(
  code: OwnCode,
  { systemName: name, testCase, outcome }: RunView,
): Promise<OwnSystem> {
  if (code.type === 'none') {
    return recorded(
      'This page contains a recording, ' +
        `but not the code of ${name}${code.reason === undefined ? '' : `, ${code.reason}`}.`,
    );
  }
  try {
    const system =
      code.type === 'module'
        ? exportedSystem(runModule(code.code), name)
        : foreignLibrary(wasmChannel(await WebAssembly.compile(code.bytes)));
    if (run(testCase, system).digest === outcome.digest) return { system, limitation: null };
    return recorded(
      `This page shows a recording, because the code of ${name} computes a different run in this browser.`,
    );
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return recorded(
      `This page shows a recording, because the code of ${name} does not work in this browser (${reason}).`,
    );
  }
}

function recorded(limitation: string): OwnSystem {
  return { system: null, limitation };
}

/** Prefers the same exports as the command line does. */
function exportedSystem(exported: unknown, name: string): System {
  const members = new Map<string, unknown>(Object.entries(exported ?? {}));
  const candidates = [members.get('system'), members.get('default'), ...members.values()];
  const system = candidates.find((candidate) => isSystem(candidate, name));
  if (system === undefined) throw new Error(`it exports no system with the name ${name}`);
  return system;
}

/** The command line has checked all members of the system with this name. */
function isSystem(candidate: unknown, name: string): candidate is System {
  return (
    typeof candidate === 'object' &&
    candidate !== null &&
    'protocol' in candidate &&
    'name' in candidate &&
    candidate.name === name
  );
}
