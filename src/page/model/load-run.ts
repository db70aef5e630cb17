/**
 * Loads the run of the page. For a built-in system, it runs the case in the page. For other systems, it
 * unpacks a recording, and loads the code of the system if the page contains it. All data is validated,
 * because the page may have been edited or truncated.
 */
import { z } from 'zod';
import { PAGE_DATA_ID, type PageData } from '../../report/html/page-data.ts';
import { recordRun } from '../../report/recording/record-run.ts';
import type { RunView } from '../../report/recording/run-view.ts';
import { unpackRecording } from '../../report/recording/unpack.ts';
import { parseCase } from '../../run/cases/case.ts';
import { problemText } from '../../run/cases/problems.ts';
import { systems } from '../../systems/registry.ts';
import { loadOwnSystem, type OwnCode, type OwnSystem } from './own-system.ts';

export type LoadedRun =
  | ({ readonly ok: true; readonly data: PageData; readonly view: RunView } & OwnSystem)
  | { readonly ok: false; readonly problem: string };

const pageData = z.strictObject({
  case: z.unknown(),
  recording: z.string().nullable(),
  code: z.string().exactOptional(),
  wasm: z.string().exactOptional(),
  withoutCode: z.string().exactOptional(),
  command: z.string(),
  digest: z.string(),
});

export async function loadRun(page: Document): Promise<LoadedRun> {
  const text = page.getElementById(PAGE_DATA_ID)?.textContent ?? '';
  if (text === '') return { ok: false, problem: 'This page contains no run. It is the template of `replay --html`.' };
  try {
    const data = pageData.parse(JSON.parse(text));
    if (data.recording === null) return ran(data);
    const view = unpackRecording(await unpacked(data.recording).json());
    return { ok: true, data, view, ...(await loadOwnSystem(await ownCode(data), view)) };
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { ok: false, problem: `The data in this page cannot be shown: ${reason}` };
  }
}

function ran(data: PageData): LoadedRun {
  const parsed = parseCase(data.case, systems());
  if (parsed.ok) {
    const { testCase, system } = parsed;
    return { ok: true, data, view: recordRun(testCase, system), system, limitation: null };
  }
  const problems = parsed.problems.map(problemText).join('; ');
  return { ok: false, problem: `The case in this page cannot be run: ${problems}` };
}

async function ownCode({ code, wasm, withoutCode }: PageData): Promise<OwnCode> {
  if (code !== undefined) return { type: 'module', code };
  return wasm === undefined
    ? { type: 'none', reason: withoutCode }
    : { type: 'wasm', bytes: await unpacked(wasm).arrayBuffer() };
}

/** Decodes data that was compressed with gzip and encoded in base64. */
function unpacked(data: string): Response {
  const bytes = Uint8Array.from(atob(data), (character) => character.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip')));
}
