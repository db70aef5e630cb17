/** Runs cases as regression tests. Each case must show the violation that it expects, or pass if it expects none. */
import { type CommandLine, shown } from '../io/invocation.ts';
import { trapped } from '../io/trap.ts';
import { compare, type CorpusEntry, type CorpusResult } from '../run/replay-result.ts';
import { run } from '../run/run.ts';
import type { ReadCase } from './case-files.ts';

/** Runs the cases, and compares each result with the expected one. */
export function runCorpus(read: readonly ReadCase[], commandLine: CommandLine): CorpusResult {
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
