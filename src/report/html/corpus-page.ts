/**
 * The page of a folder of cases, such as a regression corpus: whether each still gives the expected result.
 */
import { at } from '../../base/assert.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { CorpusResult } from '../../run/replay-result.ts';
import { counted, numberColumns, textColumns } from '../terminal/table.ts';
import { html } from './markup.ts';
import { htmlPage } from './page.ts';
import { badge, caseLinks, type CasePages, commandBlock, fileName, htmlTable } from './parts.ts';
import { REPORT_STYLE } from './report-style.ts';

/** `cases` contains the cases of the result's entries, in the same order. */
export function corpusPage(
  folder: string,
  { cases: entries, different }: CorpusResult,
  cases: readonly Case[],
  pages: CasePages,
): string {
  const rows = entries.map((entry, i) => {
    const { plan } = at(cases, i);
    return [
      html`<ul class="links">${caseLinks(entry.file, fileName(entry.file), pages)}</ul>`,
      entry.asExpected
        ? badge('as expected', 'good')
        : html`${badge('not as expected', 'bad')}<p>${entry.found ?? entry.verdict}</p>`,
      `${plan.system}${plan.mutant === undefined ? '' : `, broken by ${plan.mutant}`}`,
      plan.nodes.length,
      plan.faults.length,
      entry.expected ?? 'passes',
      entry.sameDigest === null ? '' : entry.sameDigest ? 'yes' : 'no',
    ];
  });
  const columns = [
    ...textColumns('Case', 'Result', 'System'),
    ...numberColumns('Nodes', 'Faults'),
    ...textColumns('Expected', 'Same digest'),
  ];
  const wrong = entries.filter((entry) => !entry.asExpected);
  return htmlPage({
    title: `${folder}: ${counted(entries.length, 'case')} - Whitewater`,
    style: REPORT_STYLE,
    body: html`<header><p class="soft">Whitewater cases</p>
<h1>${folder} ${different === 0 ? badge('all as expected', 'good') : badge(`${different} not as expected`, 'bad')}</h1>
<p>Each case was replayed for this page.
A case is as expected if it shows its recorded violation, or passes if none was recorded.</p>
</header>
${
  wrong.length === 0
    ? null
    : html`<section><h2>Not as expected</h2>
${wrong.map(({ file, replay }) => html`<p>To replay ${fileName(file)}:</p>${commandBlock(replay)}`)}</section>`
}
<section><h2>Cases</h2>
${htmlTable('A case with the same digest as when it was recorded gave exactly the same run.', columns, rows)}
</section>`,
  });
}
