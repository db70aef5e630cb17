/** `report DIR`: writes HTML pages for the results and the cases in a folder. */
import { printable } from '../../base/printable.ts';
import { type ReportRequest, writePages } from '../../campaign/engine/out-folder/folder-pages.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { knownSystems, loadSystem, systemSource } from '../../loading/systems.ts';
import { runUserCode, WHOLE_PROCESS } from '../../loading/whole-process.ts';
import { counted } from '../../report/terminal/table.ts';
import { commandLine } from '../terminal/invocation.ts';
import type { Output } from '../terminal/output.ts';

export async function report(request: ReportRequest, output: Output): Promise<ExitCode> {
  const system = await loadSystem(systemSource(request.system), WHOLE_PROCESS);
  const pages = runUserCode(`--system ${request.system ?? ''}`, () =>
    writePages(request, knownSystems(system), commandLine),
  );
  output.result(
    { pages },
    () => `Wrote ${counted(pages.length, 'page')}. Open ${printable(pages[0] ?? '')} in a browser.`,
  );
  return EXIT.passed;
}
