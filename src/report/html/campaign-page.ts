/** The page of a finished campaign. `report` and `campaign --html` create it from `campaign.json`. */
import type { CampaignRecord } from '../../campaign/results/record.ts';
import type { CampaignSummary } from '../../campaign/results/summary-type.ts';
import { campaignVerdict, failedWords, nounOf, placeRemarks } from '../campaigns/campaign-text.ts';
import { counted, grouped, textColumns, toThree } from '../terminal/table.ts';
import { curveSection, goalSection, missedGoals } from './campaign-goals.ts';
import { faultSection, spanWords, spreadSection } from './campaign-runs.ts';
import { knownSection, newViolations, undecidedSection } from './campaign-violations.ts';
import { html, type Markup } from './markup.ts';
import { htmlPage } from './page.ts';
import { badge, type CasePages, commandBlock, htmlTable, type Tile, tiles } from './parts.ts';
import { REPORT_STYLE } from './report-style.ts';

/**
 * `pages` contains the pages of the cases in the folder. `more` is added at the end, such as links to other
 * pages.
 */
export function campaignPage(record: CampaignRecord, pages: CasePages, more: Markup | null): string {
  const { summary } = record;
  return htmlPage({
    title:
      `${subject(summary)}: ` +
      `${counted(summary.seeds, nounOf(summary))}, ${campaignVerdict(summary).word.toLowerCase()} - Whitewater`,
    style: REPORT_STYLE,
    body: html`
${head(summary)}
${newViolations(summary, pages)}${knownSection(summary)}${undecidedSection(summary, pages)}
${nextSection(record)}
${missedGoals(record)}
${tiles(figuresOf(summary))}
${curveSection(record)}
${faultSection(record)}${spreadSection(record)}
${goalSection(record)}
${settingsSection(record)}
${more}`,
  });
}

function subject({ system, mutant }: CampaignSummary): string {
  return `${system}${mutant === null ? '' : `, broken by ${mutant}`}`;
}

function head(summary: CampaignSummary): Markup {
  const { word, tone } = campaignVerdict(summary);
  const { seeds, firstSeed, profile, interrupted, error } = summary;
  const noun = nounOf(summary);
  const range = seeds === 0 ? `No ${noun}s` : `${counted(seeds, noun)} (${firstSeed} to ${firstSeed + seeds - 1})`;
  const remarks = [
    ...(interrupted ? ['The campaign was interrupted. This page shows the results up to that point.'] : []),
    ...(error === undefined ? [] : [`The campaign ended early: ${error}`]),
    ...placeRemarks(summary),
  ];
  return html`<header>
<p class="soft">Whitewater campaign</p>
<h1>${subject(summary)} ${badge(word.toLowerCase(), tone)}</h1>
<p>${range} with the profile <code>${profile}</code>: ${grouped(summary.passed)} passed, ${failedWords(summary)}${
    summary.unknown === 0 ? '' : `, ${grouped(summary.unknown)} without a verdict`
  }.${guidance(summary)}</p>
${remarks.map((remark) => html`<p class="doubtful">${remark}</p>`)}
</header>`;
}

function guidance({ guided, generations = 0, corpusSize = 0 }: CampaignSummary): string {
  return guided
    ? ` The campaign was guided: it kept ${counted(corpusSize, 'plan')} for mutation ` +
        `in ${counted(generations, 'generation')}. Numbers are those of runs, not seeds.`
    : '';
}

function figuresOf(summary: CampaignSummary): readonly Tile[] {
  const { seeds, failed, knownFailures, wallSeconds, eventsPerSecond, events, virtualSeconds, coverage, unknown } =
    summary;
  const noun = nounOf(summary);
  const perSecond = wallSeconds > 0 ? Math.round(seeds / wallSeconds) : 0;
  const found = failed - knownFailures;
  return [
    { value: grouped(found), name: `${noun}s with a violation`, ...(found > 0 ? { tone: 'bad' as const } : {}) },
    ...(unknown === 0 ? [] : [{ value: grouped(unknown), name: 'without a verdict', tone: 'doubtful' as const }]),
    { value: grouped(seeds), name: `${noun}s` },
    { value: grouped(perSecond), name: `${noun}s per second` },
    { value: toThree(eventsPerSecond), name: 'events per second' },
    { value: toThree(events), name: 'events' },
    { value: spanWords(virtualSeconds * 1_000_000), name: 'virtual time' },
    { value: `${wallSeconds.toFixed(1)} s`, name: 'duration' },
    ...(coverage === null
      ? []
      : [{ value: `${grouped(coverage.states)}${coverage.full ? '+' : ''}`, name: 'different situations' }]),
  ];
}

/** The first command explains the first violation. */
function nextSection({ next }: CampaignRecord): Markup | null {
  if (next.length === 0) return null;
  return html`<section><h2>What to do next</h2>
${next.map(([command, why]) => html`<p>${why}</p>${commandBlock(command)}`)}</section>`;
}

function settingsSection(record: CampaignRecord): Markup {
  const { summary, settings, repeat } = record;
  const noun = nounOf(summary);
  const asked = settings.seeds === null ? null : counted(settings.seeds, noun);
  const seconds = settings.seconds === null ? null : `${settings.seconds} s`;
  const shrinking =
    summary.shrinkAttempts === 0
      ? 'off'
      : `at most ${counted(summary.shrinkAttempts, 'attempt')} for each new violation`;
  const rows: readonly (readonly [string, string])[] = [
    ['system', summary.system],
    ['mutant', summary.mutant ?? 'none'],
    ['profile', summary.profile],
    ['limit', [asked, seconds].filter((each) => each !== null).join(' or ') || '30 s'],
    [`first ${noun}`, String(settings.from)],
    ['nodes', settings.nodes === null ? `chosen by each ${noun}` : String(settings.nodes)],
    [
      'each run stops',
      settings.stopAt === 'end'
        ? 'at the end of its plan'
        : `at the first violation of severity ${settings.stopAt} or higher`,
    ],
    ['the campaign stops', settings.stopOnFirst ? `at the first failing ${noun}` : 'at its limit'],
    ['known violations', settings.known ?? 'none'],
    ['shrinking', shrinking],
    ['workers', String(record.wallWorkers)],
    ['version', `${record.programVersion}, on Node ${record.wallNodeVersion}`],
    ['digest', summary.digest],
  ];
  return html`<section><h2>Settings</h2>
${htmlTable(
  'The number of workers does not change the result.',
  textColumns('Setting', 'Value'),
  rows.map(([name, value]) => [name, html`<code>${value}</code>`]),
)}
<p>To run the same campaign again, with the same digest:</p>
${commandBlock(repeat)}
</section>`;
}
