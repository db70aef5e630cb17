/**
 * The message of a test whose plan shows a violation: the violation, the size of the case, and the commands
 * to investigate it.
 */
import { printable } from '../../base/printable.ts';
import { sizeOf } from '../../debug/shrink/measure.ts';
import { formatCase } from '../../run/cases/case.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { Outcome } from '../../run/run.ts';
import { meant } from '../../run/target.ts';
import { enumerated } from '../../system-interface/words.ts';
import { PLAIN } from '../terminal/paint.ts';
import { counted, grouped } from '../terminal/table.ts';
import { wrap } from '../terminal/wrap.ts';
import { violationLines } from './replay-text.ts';

export interface SurvivalTextOptions {
  /** The file of the saved case, or null if it was not saved. */
  readonly file: string | null;
  /** Additional arguments for the commands, so that they find the system. */
  readonly words: readonly string[];
  readonly showCase: boolean;
}

const WIDTH = 100;

export function fallenText(testCase: Case, outcome: Outcome, options: SurvivalTextOptions): string {
  const { violations, unknown, events } = outcome;
  const violation = meant(violations, testCase.stopAt);
  const others = violations.length - 1;
  const what =
    violation === undefined
      ? [`There is no verdict on whether ${subject(testCase)} survives this plan.`, ...wrap(unknown ?? '', WIDTH)]
      : [
          `${subject(testCase)} does not survive this plan.`,
          ...violationLines(violation, WIDTH, PLAIN),
          ...(others > 0 ? [`  (and ${counted(others, 'more violation')} in the same run)`] : []),
        ];
  const size = `The case has ${sizeText(testCase)}. Its run ended at event ${grouped(events)}.`;
  return [...what, '', ...wrap(size, WIDTH), ...whereLines(options), ...caseLines(testCase, options)].join('\n');
}

/** The message if a test expects a violation and there is none. */
export function survivedText(testCase: Case, outcome: Outcome, options: SurvivalTextOptions): string {
  const { events, virtualUs } = outcome;
  const run = `${grouped(events)} events in ${(virtualUs / 1_000_000).toFixed(3)} virtual seconds`;
  return [
    `${subject(testCase)} survives this plan, but the test expects a violation. No checker reported one in ${run}.`,
    ...caseLines(testCase, options),
  ].join('\n');
}

function subject({ plan: { system, mutant } }: Case): string {
  return mutant === undefined ? system : `${system}, broken by ${mutant},`;
}

function sizeText(testCase: Case): string {
  const { faults, operations, decisions, nodes, clients } = sizeOf(testCase);
  const fixed = {
    seeded: `everything else is drawn from seed ${printable(testCase.plan.seed)}`,
    calm: 'everything else is fault-free',
    still: 'everything else is fault-free, without election timeouts',
  }[testCase.choices.fallback];
  const parts: readonly (readonly [count: number, noun: string])[] = [
    [nodes, 'node'],
    [clients, 'client'],
    [faults, 'fault'],
    [operations, 'operation'],
    [decisions, 'decision'],
  ];
  const there = parts.filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun));
  return `${enumerated(there)}; ${fixed}`;
}

function whereLines({ file, words }: SurvivalTextOptions): readonly string[] {
  if (file === null) return ["To replay this run, save its case: toSurvive({ saveTo: 'failing-case.json' })"];
  const named = [/^[\w./-]+$/.test(file) ? file : JSON.stringify(file), ...words].join(' ');
  return [
    `The case is saved in ${printable(file)}. Timeline and explanation:`,
    `  npx whitewater replay ${named} --trace`,
    `  npx whitewater explain ${named}`,
  ];
}

function caseLines(testCase: Case, { showCase }: SurvivalTextOptions): readonly string[] {
  return showCase ? ['', formatCase(testCase).trimEnd()] : ['To print the case: toSurvive({ showCase: true })'];
}
