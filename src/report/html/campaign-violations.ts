/**
 * The part of a campaign's page that lists the violations: a description in one sentence, links to the runs,
 * and the command that replays them.
 */
import { noteworthyViolations } from '../../campaign/results/summary.ts';
import type {
  CampaignSummary,
  FoundViolation,
  ShrunkCase,
  SignatureSummary,
} from '../../campaign/results/summary-type.ts';
import { nounOf } from '../campaigns/campaign-text.ts';
import { SEVERITIES } from '../terminal/severities.ts';
import { counted, grouped } from '../terminal/table.ts';
import { html, type Markup } from './markup.ts';
import {
  capitalized,
  caseLinks,
  type CasePages,
  cellBar,
  commandBlock,
  htmlTable,
  severityBadge,
  severityTone,
} from './parts.ts';

export function newViolations(summary: CampaignSummary, pages: CasePages): Markup | null {
  const signatures = summary.signatures.filter(({ known }) => known === null);
  if (signatures.length === 0) return null;
  const shown = new Map(noteworthyViolations(summary.violations).map((violation) => [violation.signature, violation]));
  return html`<section>
<h2>${signatures.length === 1 ? 'What went wrong' : `What went wrong: ${signatures.length} different violations`}</h2>
${signatures.map((group, i) => violationCard(group, i + 1, shown.get(group.signature), summary, pages))}
${signatures.length === 1 ? null : signatureTable(signatures, summary)}
</section>`;
}

function violationCard(
  group: SignatureSummary,
  number: number,
  shown: FoundViolation | undefined,
  summary: CampaignSummary,
  pages: CasePages,
): Markup {
  const noun = nounOf(summary);
  const others = summary.violations.filter(
    ({ signature, seed }) => signature === group.signature && seed !== shown?.seed,
  );
  const share = `${grouped(group.count)} of ${counted(summary.seeds, noun)}`;
  const source = shown === undefined ? '' : ` (${shown.source})`;
  return html`<article class="card" id="signature-${number}">
<h3>${shown?.message ?? group.signature}</h3>
<p class="soft">${severityBadge(group.class)} ${SEVERITIES[group.class]}${source}. Found in ${share}.</p>
${
  shown === undefined
    ? null
    : html`${evidenceBlock(shown.evidence)}
${seenBlock(shown)}
<ul class="links">
${caseLinks(group.shrunk?.file ?? null, 'See the smallest failing run', pages)}
${caseLinks(shown.case, `See the run of ${noun} ${shown.seed}`, pages)}
${others.map((other) => caseLinks(other.case, `${noun} ${other.seed}`, pages))}
</ul>
${
  group.shrunk === null
    ? null
    : html`<p class="soft">The smallest failing case has ${shrunkWords(group.shrunk)}. It fails after ${counted(
        group.shrunk.events,
        'event',
      )}.${group.shrunk.complete ? '' : ' Further shrinking may make it smaller.'}</p>`
}
<p>To replay ${noun} ${shown.seed}, which fails at event ${grouped(shown.event)}:</p>
${commandBlock(shown.replay)}`
}
<p class="soft">Signature: <code>${group.signature}</code></p>
</article>`;
}

function evidenceBlock(lines: readonly string[]): Markup | null {
  return lines.length === 0 ? null : html`<pre>${lines.join('\n')}</pre>`;
}

function seenBlock({ seenByClients }: FoundViolation): Markup | null {
  if (seenByClients === null) return null;
  const { checker, message, evidence } = seenByClients;
  return html`<p>What clients saw (<code>${checker}</code>): ${message}</p>${evidenceBlock(evidence)}`;
}

/** Describes the contents of a shrunk case. Parts with a count of 0 are omitted. */
function shrunkWords({ faults, operations, decisions, nodes, writtenOut }: ShrunkCase): string {
  const parts = [
    [nodes, 'node'],
    [faults, 'fault'],
    ...(writtenOut
      ? ([
          [operations, 'client operation'],
          [decisions, 'fixed random decision'],
        ] as const)
      : []),
  ] as const;
  const words = parts.filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun));
  const last = writtenOut ? (words.pop() ?? '') : 'the random decisions of its seed';
  return words.length === 0 ? last : `${words.join(', ')} and ${last}`;
}

/** Shows how often each violation was found, if there are several. */
function signatureTable(signatures: readonly SignatureSummary[], summary: CampaignSummary): Markup {
  const noun = nounOf(summary);
  const most = Math.max(...signatures.map(({ count }) => count));
  const rows = signatures.map((group, i) => [
    html`<a href="#signature-${i + 1}">${group.signature}</a>`,
    severityBadge(group.class),
    grouped(group.count),
    cellBar(group.count / most, severityTone(group.class)),
    group.firstSeed,
  ]);
  const columns = [
    { head: 'Signature' },
    { head: 'Severity' },
    { head: `${capitalized(noun)}s`, isNumber: true },
    { head: '' },
    { head: `First ${noun}`, isNumber: true },
  ];
  const caption =
    `Each failing ${noun} is counted once, by its first violation. ` +
    'Violations with the same signature are of the same kind.';
  return html`<h3>How often each was found</h3>
${htmlTable(caption, columns, rows)}`;
}

export function knownSection(summary: CampaignSummary): Markup | null {
  const known = summary.signatures.filter((group) => group.known !== null);
  if (known.length === 0) return null;
  const rows = known.map((group) => [group.signature, grouped(group.count), group.known]);
  const columns = [
    { head: 'Signature' },
    { head: `${capitalized(nounOf(summary))}s`, isNumber: true },
    { head: 'Known from' },
  ];
  const caption =
    'The folder given with --known has a case for each of these. ' +
    'They are counted, but the campaign does not fail because of them.';
  return html`<section><h2>Known violations</h2>${htmlTable(caption, columns, rows)}</section>`;
}

export function undecidedSection(summary: CampaignSummary, pages: CasePages): Markup | null {
  if (summary.unknown === 0) return null;
  const noun = nounOf(summary);
  const rows = summary.undecided.map((run) => [
    run.seed,
    run.reason,
    run.case === undefined ? null : html`<ul class="links">${caseLinks(run.case, 'See the run', pages)}</ul>`,
  ]);
  const columns = [{ head: capitalized(noun), isNumber: true }, { head: 'Reason' }, { head: '' }];
  const more = summary.unknown - rows.length;
  const caption =
    `In ${counted(summary.unknown, noun)} no violation was found, ` +
    `but the checks could not be completed.${more > 0 ? ` The first ${rows.length}:` : ''}`;
  return html`<section><h2>Without a verdict</h2>${htmlTable(caption, columns, rows)}</section>`;
}
