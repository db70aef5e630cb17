/**
 * `replay FOLDER`: runs all cases in a folder as regression tests. Each case must show the violation that it
 * expects, or pass if it expects none.
 */
import { corpusText } from '../../report/runs/corpus-text.ts';
import { corpusTests } from '../../report/machine/replay-tests.ts';
import { compare, type CorpusEntry, type CorpusResult } from '../../run/replay-result.ts';
import { run } from '../../run/run.ts';
import type { System } from '../../system-interface/system.ts';
import { casesIn, readCase, type ReadCase } from '../../loading/case-files.ts';
import { EXIT, type ExitCode } from '../../io/exit.ts';
import { commandLine, shown } from '../../io/invocation.ts';
import type { Output } from '../terminal/output.ts';
import { trapped } from '../../io/trap.ts';

/** Reads all cases before it runs the first one, so that an invalid file is reported at once. */
export function replayCorpus(folder: string, systems: readonly System[], output: Output): ExitCode {
  const read = casesIn(folder).map((file) => readCase(file, systems));
  const result = runCorpus(read);
  output.result(
    result,
    () => corpusText(result, output.paint),
    () => corpusTests(result, shown(folder)),
  );
  return result.different === 0 ? EXIT.passed : EXIT.violation;
}

/** Runs the cases, and compares each result with the expected one. */
export function runCorpus(read: readonly ReadCase[]): CorpusResult {
  const cases = read.map(({ file, testCase, system }): CorpusEntry => {
    const outcome = trapped(() => run(testCase, system));
    const expectation = compare(testCase, outcome);
    const { verdict, violations, digest } = outcome;
    return {
      file: shown(file),
      verdict,
      found: violations[0]?.signature ?? null,
      expected: expectation?.signature ?? null,
      asExpected: expectation === null ? verdict === 'passed' : expectation.shown,
      digest,
      sameDigest: expectation?.sameDigest ?? null,
      replay: commandLine('replay', shown(file)),
    };
  });
  const asExpected = cases.filter((entry) => entry.asExpected).length;
  return { cases, asExpected, different: cases.length - asExpected };
}
