/** The code of a user's own system for the page of a run, which continues the run with it. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Violation } from '../../facts/checker.ts';
import type { Words } from '../../io/invocation.ts';
import type { PageData } from '../../report/html/page-data.ts';
import { LibraryOverrun } from '../../runtimes/binary-interface/channel.ts';
import { accelerated } from '../../runtimes/go/accelerated.ts';
import { isWasm } from '../../runtimes/shared-library/library-file.ts';
import type { System } from '../../system-interface/system.ts';
import { systemSource } from '../systems.ts';
import { bundledModule } from './bundled-module.ts';
import { strippedModule } from './stripped-module.ts';

/**
 * The maximum size of a WebAssembly module, without debug information. Browsers refuse to run much larger ones without
 * a delay.
 */
const MOST_MB = 4;

/**
 * `words` select the run on a command line, and `violations` are those of the run. Returns no code if the page could
 * not run it.
 */
export function ownCode(
  { isRepeatable = true }: System,
  words: Words,
  violations: readonly Violation[],
): Pick<PageData, 'code' | 'wasm' | 'withoutCode'> {
  const option = words.indexOf('--system');
  const source = option < 0 || !isRepeatable ? null : systemSource(String(words[option + 1]));
  if (source?.type === 'library' && isWasm(source.file)) return wasmCode(source.file, violations);
  const code = source?.type === 'file' ? bundledModule(source.file) : null;
  return code === null ? {} : { code };
}

function wasmCode(file: string, violations: readonly Violation[]): Pick<PageData, 'wasm' | 'withoutCode'> {
  // The page runs the case when it is opened, and could not stop it.
  if (violations.some(({ signature }) => signature.includes(LibraryOverrun.name))) {
    return { withoutCode: 'because it does not return in this run' };
  }
  // A Go program computes the same run only with the same changes.
  const module = strippedModule(accelerated(readFileSync(file)));
  const megabytes = module.length / 2 ** 20;
  if (megabytes > MOST_MB) {
    return { withoutCode: `because its module has ${megabytes.toFixed(1)} MB, and the limit is ${MOST_MB} MB` };
  }
  return { wasm: gzipSync(module).toString('base64') };
}
