/**
 * The text of a scenario's result: its story with checks and violations, the overwritten entries, and
 * commands to try next.
 */
import { printable } from '../../base/printable.ts';
import { describeEntry } from '../../consensus/describe/commands.ts';
import type { Overwritten } from '../../debug/scenario/overwritten.ts';
import type { PlayedCluster, ScenarioResult, StoryLine } from '../../debug/scenario/result.ts';
import { listOf } from '../../system-interface/words.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted } from '../terminal/table.ts';
import { wrap } from '../terminal/wrap.ts';

export interface ScenarioTextOptions {
  readonly verbose: boolean;
  /** The width of the text, in characters. */
  readonly width: number;
  /** The files of the saved cases. */
  readonly cases: readonly string[];
  /** The timeline of each cluster. Empty if none was requested. */
  readonly traces: readonly (readonly string[])[];
  /** The commands that run the scenario with each of its mutants. */
  readonly brokenBy: readonly string[];
  readonly replay: (file: string) => string;
  /** The command that saves the case, or undefined if it has been saved. */
  readonly save: string | undefined;
}

type Listed = Pick<ScenarioResult, 'name' | 'title' | 'source'>;

export function scenarioText(result: ScenarioResult, options: ScenarioTextOptions, paint: Paint): string {
  const { name, title, source, mutant } = result;
  const story = result.story.filter((line) => options.verbose || isBad(line));
  return [
    `${paint.bold(printable(name))}${mutant === null ? '' : paint.bad(`, broken by ${mutant}`)}: ${printable(title)}`,
    paint.dim(printable(source)),
    ...story.flatMap((line) => storyLines(line, options.width, paint)),
    ...(options.verbose ? [''] : []),
    ...options.traces.flatMap((lines) => [...lines, '']),
    ...result.clusters.flatMap((cluster) => overwrittenLines(cluster, paint)),
    verdictLine(result, paint),
    ...options.cases.flatMap((file) => [
      `Saved ${printable(file)}. To replay it:`,
      `  ${paint.command(options.replay(file))}`,
    ]),
    ...(options.verbose ? adviceLines(result, options, paint) : []),
  ].join('\n');
}

export function scenarioListText(list: readonly Listed[], command: string, paint: Paint): string {
  const rows = list.flatMap(({ name, title, source }) => [
    paint.bold(printable(name)),
    `  ${printable(title)}`,
    `  ${paint.dim(printable(source))}`,
  ]);
  return [...rows, '', `To run one: ${paint.command(`${command} NAME`)}`].join('\n');
}

/** Lines that are also printed with `--quiet`. */
function isBad(line: StoryLine): boolean {
  return line.type === 'violation' || (line.type === 'check' && !line.check.passed);
}

function storyLines(line: StoryLine, width: number, paint: Paint): readonly string[] {
  switch (line.type) {
    case 'text':
      return ['', ...wrap(line.text, width)];
    case 'check': {
      const { passed, description, detail } = line.check;
      const mark = passed ? paint.good('✓') : paint.bad('✗');
      const shown = passed && !isInformative(detail) ? '' : detail;
      const [first = '', ...rest] = wrap(`${description}${shown === '' ? '' : `: ${shown}`}`, width - 4);
      return [`  ${mark} ${first}`, ...rest.map((more) => `    ${more}`)];
    }
    case 'violation': {
      const { checker, message, source, evidence = [] } = line.violation;
      const lines = wrap(`${checker}: ${message} (see ${source})`, width - 4);
      const shown = lines.map((text, i) => `  ${paint.bad(i === 0 ? `! ${text}` : `  ${text}`)}`);
      return [...shown, ...evidence.map((fact) => `      ${printable(fact)}`)];
    }
  }
}

/** For a passed check, logs and durations are worth printing; other values only repeat its description. */
function isInformative(detail: string): boolean {
  return / \| |^each |^after /.test(detail);
}

function overwrittenLines({ name, overwritten }: PlayedCluster, paint: Paint): readonly string[] {
  const head = `${name === '' ? 'A' : `${printable(name)}: a`} committed entry was overwritten`;
  return overwritten.flatMap((entry) => [paint.bad(head), ...describeOverwritten(entry), '']);
}

function describeOverwritten({ index, applied, now }: Overwritten): readonly string[] {
  return [
    `  entry ${index} was  ${printable(describeEntry(applied))} (committed and applied by node ${applied.by})`,
    `  entry ${index} is   ${printable(describeEntry(now))} (on ${listOf('node', now.on)})`,
  ];
}

function verdictLine({ passed, checks, violations, digest }: ScenarioResult, paint: Paint): string {
  const failed = checks.filter((check) => !check.passed).length;
  const word = passed ? paint.good('PASSED') : paint.bad('FAILED');
  const verdict = violations.length === 0 ? 'no violation' : counted(violations.length, 'violation');
  const tally = `${checks.length - failed} of ${checks.length} checks passed`;
  return `${paint.bold(word)}  ${tally}, ${verdict}, digest ${digest}`;
}

function adviceLines(result: ScenarioResult, options: ScenarioTextOptions, paint: Paint): readonly string[] {
  const { brokenBy, save } = options;
  if (!result.passed) return save === undefined ? [] : ['To save this run as a case:', `  ${paint.command(save)}`];
  if (result.mutant !== null || brokenBy.length === 0) return [];
  return ['To run it without the rule that it is about:', ...brokenBy.map((command) => `  ${paint.command(command)}`)];
}
