/**
 * The result of `mutants` as a Markdown document. Each run of the command writes it, and `docs/evidence/mutants.md` is
 * one.
 */
import type {
  CheckerResult,
  ControlResult,
  MutantResult,
  MutantsResult,
} from '../../campaign/results/mutants-result.ts';
import { counted, grouped } from '../terminal/table.ts';
import {
  byArea,
  cellOf,
  clientsText,
  compact,
  confidenceText,
  missedText,
  timeText,
  whatCameOf,
} from './mutants-text.ts';

export function mutantsMarkdown(result: MutantsResult): string {
  const lines = [
    `# Known ways to break ${result.system}, and how many seeds it takes to find them`,
    '',
    overview(result),
    '',
    ...method(result),
    ...byArea(result.mutants).flatMap(([title, mutants]) => areaLines(title, mutants)),
    ...(result.mutants.length === 0 ? [] : [clientsText(result).replace('--stop-at client', '`--stop-at client`'), '']),
    ...controlLines(result.controls),
    ...checkerLines(result.checkers),
    ...leftOutLines(result),
  ];
  return `${lines.join('\n').trimEnd()}\n`;
}

function overview(result: MutantsResult): string {
  const { mutants, controls, interrupted, seeds, events, programVersion, wallSeconds } = result;
  const reachable = mutants.filter(({ unreachable }) => unreachable === null);
  const killed = reachable.filter((mutant) => mutant.killed).length;
  const held = controls.filter((control) => control.held).length;
  const note = interrupted ? ' (interrupted: unfinished searches are left out)' : '';
  const behave = controls.length === 1 ? 'behaves' : 'behave';
  return [
    `${killed} of ${counted(reachable.length, 'mutant')} found in every trial${note}.`,
    ...(controls.length === 0 ? [] : [`${held} of ${counted(controls.length, 'control')} ${behave} as expected.`]),
    `${counted(seeds, 'seed')}, ${counted(events, 'event')}, version ${programVersion},`,
    `${counted(Math.round(wallSeconds), 'second')}.`,
  ].join(' ');
}

function method({ stopAt, mutants, nodes }: MutantsResult): readonly string[] {
  const spreads = mutants.map(({ outcome }) => outcome.seedsToKill).filter(({ trials }) => trials > 0);
  return [
    'Each mutant breaks one rule of the protocol. The checkers that can find it belong to three classes:',
    '',
    '- A **rule** checker tests the broken rule itself, so its report proves little.',
    '- An **outcome** checker detects the damage in the cluster.',
    '- A **client** checker detects damage that clients can see. ' +
      'Its violations also count as violations of class `outcome`.',
    '',
    'Each trial runs its own seeds one after the other, ' +
      `with the profile in the table${nodes === null ? '' : ` and ${nodes} nodes`}, and ends at the first violation ` +
      `of class \`${stopAt}\` or a more severe one. A mutant counts as found in a trial that ends this way.`,
    '',
    'The columns *rule*, *outcome* and *client* show the number of seeds until the first violation of that class: ' +
      `the median of the trials, and its confidence interval (${confidenceText(spreads)}). ` +
      '*max* is the highest number of seeds that a trial needed, *events* the median number of events ' +
      'in all these seeds, and *time* the median time that a trial took on one thread.',
    '',
    'A dash means that no trial had such a violation before it ended. ' +
      'A question mark means that too few trials had one to give this number.',
    '',
  ];
}

function areaLines(title: string, mutants: readonly MutantResult[]): readonly string[] {
  const rows = mutants.map((mutant) => [
    `\`${mutant.id}\`: ${mutant.explanation} *${mutant.source}*`,
    mutant.difficulty,
    mutant.profile,
    ...figureCells(mutant),
  ]);
  const head = ['mutant', 'difficulty', 'profile', 'rule', 'outcome', 'max', 'events', 'time', 'client', 'found by'];
  return [`## ${title}`, '', ...markdownTable(head, rows), ''];
}

function figureCells(mutant: MutantResult): readonly string[] {
  const { unreachable, rule, outcome, client, killed, by } = mutant;
  if (unreachable !== null) return ['', `unreachable: ${unreachable}`, '', '', '', '', ''];
  const { max, kills, trials } = outcome.seedsToKill;
  const { median: events } = outcome.eventsToKill;
  const found = killed
    ? cellOf(outcome)
    : `${cellOf(outcome)}, ` +
      `**in ${kills} of ${trials} trials**${missedText(mutant) === null ? '' : ` (${missedText(mutant)})`}`;
  return [
    cellOf(rule),
    found,
    max === null ? '-' : grouped(max),
    events === null ? '-' : compact(events),
    timeText(mutant),
    cellOf(client),
    by ?? '',
  ];
}

function controlLines(controls: readonly ControlResult[]): readonly string[] {
  if (controls.length === 0) return [];
  const rows = controls.map((control) => [
    `\`${control.id}\`: ${control.explanation} *${control.source}*`,
    control.profile,
    control.expect,
    control.held ? 'yes' : '**no**',
    `${whatCameOf(control)}${control.silent ? ` (${counted(control.seeds, 'seed')})` : ''}`,
  ]);
  return [
    '## Controls',
    '',
    'Controls test the checkers themselves. Behaviour that looks wrong but is allowed must not be reported ' +
      '(*silent*). Faults that are worse than the protocol promises to tolerate must be reported (*caught*).',
    '',
    ...markdownTable(['control', 'profile', 'expected', 'as expected', 'result'], rows),
    '',
  ];
}

function checkerLines(checkers: readonly CheckerResult[]): readonly string[] {
  if (checkers.length === 0) return [];
  const rows = checkers.map(({ checker, class: checkerClass, firstOf }) => [
    `\`${checker}\``,
    checkerClass,
    firstOf.map(({ id, trials }) => `${id} (${trials})`).join(', '),
  ]);
  return [
    '## Checkers',
    '',
    'For each checker: the mutants that it was the first of its class to report, and in how many trials.',
    '',
    ...markdownTable(['checker', 'class', 'first to report'], rows),
    '',
  ];
}

function leftOutLines({ leftOut }: MutantsResult): readonly string[] {
  if (leftOut.length === 0) return [];
  return ['## Not included', '', ...leftOut.map(({ id, reason }) => `- \`${id}\`: ${reason}`), ''];
}

function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)];
}
