/**
 * The command `mutants`: counts how many seeds it takes to find each mutant, and checks that the controls
 * behave as expected. Searches run in parallel. Finished ones are saved, so that an interrupted command can
 * be resumed.
 */
import { join } from 'node:path';
import { prepareHunt } from '../../campaign/engine/mutants/hunt.ts';
import { type MutantsRequest, searchesOf, tableResult } from '../../campaign/engine/mutants/table.ts';
import type { MutantsResult } from '../../campaign/results/mutants-result.ts';
import { SEEDS } from '../../campaign/workers/batch.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { tryWrite } from '../../io/whole-file.ts';
import { loadSystem, systemSource } from '../../loading/systems.ts';
import { WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { mutantsMarkdown } from '../../report/campaigns/mutants-markdown.ts';
import { mutantsText } from '../../report/campaigns/mutants-text.ts';
import { mutantsTests } from '../../report/ci/mutants-tests.ts';
import { withWorkers } from '../terminal/in-parallel.ts';
import { commandLine } from '../terminal/invocation.ts';
import { tableWidth, textWidth } from '../terminal/look.ts';
import type { Output } from '../terminal/output.ts';

export async function mutants(request: MutantsRequest, output: Output): Promise<ExitCode> {
  const source = systemSource(request.system);
  const system = await loadSystem(source, WHOLE_PROCESS);
  const table = { request, system, commandLine };
  const startMs = performance.now();
  const { ends, jobs, progress, run } = prepareHunt(searchesOf(table), source, system, request, output);
  const stopping = 'stopping; press Ctrl-C again to stop immediately';
  if (jobs > 0) await withWorkers(SEEDS, { jobs, source, output, progress, stopping }, run);
  const result = tableResult(table, ends, Math.round(performance.now() - startMs) / 1000);
  const error = save(request.out, result, output);
  output.result(
    result,
    () => mutantsText(result, { text: textWidth(), table: tableWidth() }, output.paint),
    () => mutantsTests(result),
  );
  if (error !== null) output.warn(error);
  if (result.interrupted) {
    output.note(
      `finished searches are saved; to continue, run ${commandLine('mutants', '--resume')} with the same options`,
    );
    return EXIT.interrupted;
  }
  return error === null ? exitCodeOf(result) : EXIT.failure;
}

function exitCodeOf({ mutants: tried, controls }: MutantsResult): ExitCode {
  if (controls.some(({ held }) => !held)) return EXIT.violation;
  const reachable = tried.filter(({ unreachable }) => unreachable === null);
  if (reachable.some(({ killed }) => !killed)) return EXIT.violation;
  return reachable.length === 0 && controls.length === 0 ? EXIT.unknown : EXIT.passed;
}

/** Returns an error message, or null if the results were written. */
function save(folder: string, result: MutantsResult, output: Output): string | null {
  const [json, markdown] = [join(folder, 'mutants.json'), join(folder, 'mutants.md')];
  const problem = tryWrite(json, `${JSON.stringify(result, null, 2)}\n`) ?? tryWrite(markdown, mutantsMarkdown(result));
  if (problem !== null) return `cannot write the results to --out ${folder}: ${problem}`;
  output.note(`results written to ${shown(markdown)} and ${shown(json)}`);
  return null;
}
