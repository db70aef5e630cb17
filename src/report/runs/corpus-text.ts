/** The text of replaying a folder of cases. */
import { printable } from '../../base/printable.ts';
import type { CorpusResult } from '../../run/replay-result.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted, table } from '../terminal/table.ts';

export function corpusText({ cases, different }: CorpusResult, paint: Paint): string {
  const rows = cases.map(({ file, found, verdict, expected, asExpected, sameDigest }) => [
    asExpected ? paint.good('ok') : paint.bad('DIFFERS'),
    printable(file),
    printable(expected ?? 'passed'),
    printable(found ?? verdict),
    sameDigest === false ? 'the run differs from the recorded one' : '',
  ]);
  const differing = cases.filter((entry) => !entry.asExpected);
  return [
    table(['', 'case', 'expected', 'found', ''], rows),
    '',
    different === 0
      ? paint.good(`${counted(cases.length, 'case')}: all as expected`)
      : paint.bad(`${counted(cases.length, 'case')}, ${different} with an unexpected result`),
    ...differing.map(({ replay }) => `  ${paint.command(replay)}`),
  ].join('\n');
}
