/**
 * The text summary of a campaign: its settings, its violations with the commands that replay them, the goals
 * that it reached, and suggested commands.
 */
import { printable } from '../../base/printable.ts';
import { noteworthyViolations } from '../../campaign/results/summary.ts';
import type { CampaignSummary, FoundViolation } from '../../campaign/results/summary-type.ts';
import { type Advice, adviceLines } from '../terminal/advice.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted, grouped, table } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';

/** The number of failing seeds that are described in full. The others are only in the table. */
const MOST_SHOWN = 5;

/** The number of goals that are listed with their counts. `--json` lists all. */
const RAREST = 4;

/** Sentences are wrapped to `width`, but commands never are. */
export function campaignText(summary: CampaignSummary, next: Advice, width: number, paint: Paint): string {
  return [
    ...headLines(summary, width, paint),
    ...violationLines(summary, width, paint),
    ...knownLines(summary, paint),
    ...undecidedLines(summary, width, paint),
    ...goalLines(summary, width, paint),
    ...coverageLines(summary, width, paint),
    ...(next.length === 0 ? [] : ['', ...adviceLines(next, width, paint)]),
  ].join('\n');
}

/** The verdict and the figures, which is everything that `--quiet` prints. */
export function headLines(summary: CampaignSummary, width: number, paint: Paint): readonly string[] {
  const { system, profile, mutant, set = [], seeds, firstSeed, wallSeconds } = summary;
  const what = printable(`${system}${mutant === null ? '' : `, broken by ${mutant}`}, profile ${profile}`);
  const { word, tone } = campaignVerdict(summary);
  const noun = nounOf(summary);
  const range = seeds === 0 ? `no ${noun}` : `${counted(seeds, noun)} (${firstSeed} to ${firstSeed + seeds - 1})`;
  const rate = wallSeconds > 0 ? seeds / wallSeconds : 0;
  const perSecond = rate < 10 ? rate.toFixed(2) : grouped(Math.round(rate));
  return [
    `${paint.bold(paint[tone](word))}  ${what}${summary.interrupted ? paint.doubtful('  (interrupted)') : ''}`,
    `${range}: ${grouped(summary.passed)} passed, ${failedWords(summary)}, ${grouped(summary.unknown)} unknown`,
    `${counted(summary.events, 'event')} in ${grouped(summary.virtualSeconds)} virtual seconds; ` +
      `took ${wallSeconds.toFixed(1)} s: ` +
      `${perSecond} ${noun}s/s, ${grouped(summary.eventsPerSecond)} events/s`,
    ...(set.length === 0 ? [] : wrap(`settings: ${set.map(printable).join(', ')}`, width)),
    ...guidanceLines(summary),
    ...placeRemarks(summary)
      .flatMap((line) => wrap(printable(line), width))
      .map(paint.doubtful),
    `digest ${summary.digest}`,
    ...(summary.error === undefined
      ? []
      : wrap(`The campaign ended early: ${printable(summary.error)}`, width).map(paint.bad)),
  ];
}

export function failedWords({ failed, knownFailures }: CampaignSummary): string {
  const all = `${grouped(failed)} with a violation`;
  if (knownFailures === 0) return all;
  return `${all} (${knownFailures === failed ? 'all known' : `${grouped(knownFailures)} known`})`;
}

/** Remarks on the profile that affect how the result must be interpreted. */
export function placeRemarks({
  mutant,
  unreachable,
  beyondModel,
  profile,
  system,
}: CampaignSummary): readonly string[] {
  return [
    ...(unreachable === null ? [] : [`${mutant ?? ''} is unreachable here: ${unreachable}`]),
    ...(beyondModel
      ? [
          `The profile ${profile} includes faults that ${system} does not promise to tolerate, ` +
            'so violations here are not bugs',
        ]
      : []),
  ];
}

function guidanceLines({ guided, generations = 0, corpusSize = 0 }: CampaignSummary): readonly string[] {
  if (!guided) return [];
  return [
    `guided: ${counted(generations, 'generation')}, ${counted(corpusSize, 'plan')} kept for mutation; ` +
      'runs are numbered, and their numbers are not seeds',
  ];
}

/**
 * Returns the name for what is counted. The runs of a guided campaign are not called seeds, because their
 * numbers do not reproduce them.
 */
export function nounOf({ guided }: CampaignSummary): 'run' | 'seed' {
  return guided ? 'run' : 'seed';
}

export interface CampaignConclusion {
  readonly word: string;
  readonly tone: 'good' | 'bad' | 'doubtful';
}

export function campaignVerdict(summary: CampaignSummary): CampaignConclusion {
  if (summary.failed > summary.knownFailures) return { word: 'VIOLATED', tone: 'bad' };
  if (summary.unknown > 0) return { word: 'UNKNOWN', tone: 'doubtful' };
  if (summary.seeds === 0) return { word: 'NOTHING RUN', tone: 'doubtful' };
  return { word: summary.knownFailures > 0 ? 'NOTHING NEW' : 'PASSED', tone: 'good' };
}

function violationLines(summary: CampaignSummary, width: number, paint: Paint): readonly string[] {
  if (summary.failed === summary.knownFailures) return [];
  const noun = nounOf(summary);
  const signatures = summary.signatures.filter(({ known }) => known === null);
  const rows = signatures
    .slice(0, 20)
    .map(({ signature, class: checkerClass, count, firstSeed }) => [
      grouped(count),
      checkerClass,
      printable(signature),
      String(firstSeed),
    ]);
  const more = signatures.length - rows.length;
  const shown = noteworthyViolations(summary.violations).slice(0, MOST_SHOWN);
  return [
    '',
    paint.bold('Violations by signature'),
    table([`${noun}s`, 'class', 'signature', `first ${noun}`], rows, [0, 3]),
    ...(more > 0 ? [`... and ${grouped(more)} more ${more === 1 ? 'signature' : 'signatures'}`] : []),
    ...shown.flatMap((violation) => violationText(violation, summary, width, paint)),
    ...shrinkingLines(summary, new Set(shown.map(({ signature }) => signature)), paint),
  ];
}

function violationText(
  violation: FoundViolation,
  summary: CampaignSummary,
  width: number,
  paint: Paint,
): readonly string[] {
  return [
    '',
    `${paint.bad(printable(violation.checker))} (${violation.class}) ` +
      `in ${nounOf(summary)} ${violation.seed} at event ${grouped(violation.event)}`,
    ...indented(printable(violation.message), width),
    ...violation.evidence.map((line) => `    ${printable(line)}`),
    `  ${paint.dim(`see ${printable(violation.source)}`)}`,
    violation.page === undefined
      ? `  replay: ${paint.command(printable(violation.replay))}`
      : `  recorded: ${printable(violation.page)}`,
    ...seenLines(violation, width),
    ...shrunkLines(summary, violation.signature),
  ];
}

/** Commands and files are never wrapped. */
function shrunkLines(summary: CampaignSummary, signature: string): readonly string[] {
  const group = summary.signatures.find((each) => each.signature === signature);
  if (group === undefined || group.shrunk === null) return [];
  const { file, faults, operations, decisions, nodes, events, writtenOut, complete } = group.shrunk;
  const rest = writtenOut
    ? `, ${counted(operations, 'operation')} and ${counted(decisions, 'decision')}`
    : ', other decisions as its seed draws them,';
  const left = `${counted(faults, 'fault')}${rest}`;
  return [
    `  shrunk from ${nounOf(summary)} ${group.firstSeed}: ${left} on ${counted(nodes, 'node')}, ` +
      `${counted(events, 'event')}${complete ? '' : '; shrinking did not finish'}`,
    `    ${printable(file)}`,
  ];
}

/** Describes the shrunk cases of signatures whose violations are not described in full. */
function shrinkingLines(summary: CampaignSummary, shown: ReadonlySet<string>, paint: Paint): readonly string[] {
  const { signatures, shrinkAttempts, wallSecondsShrinking } = summary;
  const others = signatures.filter(({ signature, known }) => known === null && !shown.has(signature));
  const also = others.flatMap(({ signature, shrunk }) =>
    shrunk === null ? [] : [printable(signature), ...shrunkLines(summary, signature)],
  );
  const left = signatures.filter(({ known, shrunk }) => known === null && shrunk === null).length;
  return [
    ...(also.length === 0 ? [] : ['', ...also]),
    ...(wallSecondsShrinking === 0 ? [] : ['', paint.dim(`Shrinking took ${wallSecondsShrinking.toFixed(1)} s`)]),
    ...(left === 0 || shrinkAttempts === 0
      ? []
      : [paint.doubtful(`${counted(left, 'signature')} ${left === 1 ? 'was' : 'were'} not shrunk`)]),
  ];
}

/** Lists known bugs that were found again, with the files of their cases. */
function knownLines(summary: CampaignSummary, paint: Paint): readonly string[] {
  const noun = nounOf(summary);
  const rows = summary.signatures.flatMap(({ signature, count, known }) =>
    known === null ? [] : [[grouped(count), printable(signature), printable(known)]],
  );
  return rows.length === 0
    ? []
    : ['', paint.bold('Known violations'), table([`${noun}s`, 'signature', 'known case'], rows, [0])];
}

function seenLines({ seenByClients }: FoundViolation, width: number): readonly string[] {
  if (seenByClients === null) return [];
  const { checker, message, evidence } = seenByClients;
  return [
    ...indented(printable(`What clients saw (${checker}): ${message}`), width),
    ...evidence.map((line) => `    ${printable(line)}`),
  ];
}

function undecidedLines(summary: CampaignSummary, width: number, paint: Paint): readonly string[] {
  if (summary.unknown === 0) return [];
  const shown = summary.undecided.slice(0, MOST_SHOWN);
  const more = summary.unknown - shown.length;
  return [
    '',
    paint.bold('Without a verdict'),
    ...shown.flatMap(({ seed, reason }) =>
      indented(`${nounOf(summary)} ${seed}: ${printable(reason)}`, width).map((line) => paint.doubtful(line)),
    ),
    ...(more > 0 ? [`  ... and ${grouped(more)} more`] : []),
  ];
}

/**
 * Lists the rarest goals, and those that were never reached and are therefore untested. Omitted if there are
 * violations: runs that end early reach fewer goals, so the list would be misleading.
 */
function goalLines(summary: CampaignSummary, width: number, paint: Paint): readonly string[] {
  const goals = Object.entries(summary.sometimes);
  if (goals.length === 0) return [];
  if (summary.failed > 0) return [];
  const reached = goals.filter(([, count]) => count > 0);
  const missed = goals.filter(([, count]) => count === 0).map(([goal]) => goal);
  const rarest = [...reached].sort(([, a], [, b]) => a - b).slice(0, RAREST);
  return [
    '',
    paint.bold(`Goals reached: ${reached.length} of ${goals.length}`),
    ...(rarest.length === 0
      ? []
      : [
          table(
            ['times', 'rarest goals'],
            rarest.map(([goal, count]) => [grouped(count), printable(goal)]),
            [0],
          ),
        ]),
    ...(missed.length === 0
      ? []
      : indented(`never reached: ${missed.map(printable).join(', ')} (try more seeds)`, width, '').map((line) =>
          paint.doubtful(line),
        )),
  ];
}

/**
 * Describes how many situations were new near the end, and estimates how many remain. Omitted if there are
 * violations, for the same reason as the goals.
 */
function coverageLines(summary: CampaignSummary, width: number, paint: Paint): readonly string[] {
  const { coverage, failed } = summary;
  if (coverage === null || failed > 0) return [];
  const { states, newStatesByTenth, runs } = coverage;
  const noun = nounOf(summary);
  const last = newStatesByTenth.at(-1) ?? 0;
  const curve = newStatesByTenth.map(grouped).join(' ');
  return [
    '',
    paint.bold(`Different situations of the cluster: ${grouped(states)}${coverage.full ? ' or more' : ''}`),
    ...(runs < newStatesByTenth.length ? [] : [`new ones in each tenth of the ${noun}s: ${curve}`]),
    ...indented(`The last tenth of the ${noun}s found ${counted(last, 'new one')}; ${outlook(summary)}.`, width, ''),
  ];
}

export function outlook({ coverage, guided }: CampaignSummary): string {
  if (guided) return 'how many remain cannot be estimated, because guided runs depend on each other';
  const estimate = coverage?.estimate ?? null;
  if (estimate === null) return 'there are too many to estimate how many remain';
  const { chanceOfNew, unseenAtLeast } = estimate;
  return (
    `the next seed finds a new one with a probability of about ${percent(chanceOfNew)}, ` +
    `and at least ${grouped(unseenAtLeast)} have not been seen (Chao2 estimate)`
  );
}

function percent(part: number): string {
  return part > 0 && part < 0.01 ? 'less than 1 %' : `${Math.round(100 * part)} %`;
}
