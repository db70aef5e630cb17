/**
 * `replay FOLDER`: runs all cases in a folder as regression tests. Each case must show the violation that it
 * expects, or pass if it expects none.
 */
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { shown } from '../../io/invocation.ts';
import { casesIn, readCase } from '../../loading/case-files.ts';
import { runCorpus } from '../../loading/corpus.ts';
import { corpusTests } from '../../report/ci/replay-tests.ts';
import { corpusText } from '../../report/runs/corpus-text.ts';
import type { System } from '../../system-interface/system.ts';
import { commandLine } from '../terminal/invocation.ts';
import type { Output } from '../terminal/output.ts';

/** Reads all cases before it runs the first one, so that an invalid file is reported at once. */
export function replayCorpus(folder: string, systems: readonly System[], output: Output): ExitCode {
  const read = casesIn(folder).map((file) => readCase(file, systems));
  const result = runCorpus(read, commandLine);
  output.result(
    result,
    () => corpusText(result, output.paint),
    () => corpusTests(result, shown(folder)),
  );
  return result.different === 0 ? EXIT.passed : EXIT.violation;
}
