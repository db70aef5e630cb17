/**
 * The text of `shrink`: the violation, how much smaller the case is, and its remaining faults and decisions.
 */
import { printable } from '../../base/printable.ts';
import type { RunSize, ShrinkResult } from '../../debug/shrink/shrink-result.ts';
import { describeDecision } from '../../kernel/decisions/decisions.ts';
import type { When } from '../../kernel/plan-parts.ts';
import { nth } from '../../kernel/words.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { type Advice, adviceLines } from '../terminal/advice.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted, grouped, table } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';
import { describeFault } from './fault-words.ts';

export interface ShrinkTextOptions {
  readonly system: System;
  /** What users call the system. Absent: its own name. */
  readonly name?: string;
  readonly mutant: string | null;
  /** The checker whose violation was requested, or null for any. */
  readonly checker: string | null;
  /** Lines with the names of the written files. */
  readonly files: readonly string[];
  /** The command that continues to shrink this case. */
  readonly longer: string;
  readonly next: Advice;
  readonly verbose: boolean;
  /** The width of the text, in characters. */
  readonly width: number;
}

/** The maximum number of faults and decisions that are listed. */
const MOST_SHOWN = 60;

export function shrinkText(result: ShrinkResult, options: ShrinkTextOptions, paint: Paint): string {
  const { system, name = system.name, mutant, checker, files, longer, next, verbose, width } = options;
  const subject = `${printable(name)}${mutant === null ? '' : `, broken by ${mutant},`}`;
  const { violation, before, after, attempts, complete, case: small } = result;
  if (violation === null || before === null || after === null || small === null) {
    const what = checker === null ? 'no violation' : `no violation of ${checker}`;
    return wrap(`Nothing to shrink: ${subject} shows ${what}.`, width).join('\n');
  }
  const size =
    `${counted(after.faults, 'fault')}, ` +
    `${counted(after.operations, 'operation')} and ${counted(after.decisions, 'decision')}`;
  const head =
    `${subject} violates ${violation.checker} (${violation.class}) on ${counted(after.nodes, 'node')} ` +
    `with ${size}.`;
  const ended = complete
    ? `nothing more can be removed (${counted(attempts, 'attempt')})`
    : `stopped after ${counted(attempts, 'attempt')}: more may be removable`;
  return [
    ...wrap(head, width).map((line) => paint.bold(line)),
    ...wrap(violation.message, width),
    paint.dim(`see ${printable(violation.source)}`),
    '',
    sizes(before, after),
    paint.dim(ended),
    '',
    ...contents(small, system, width, paint),
    '',
    ...files,
    ...(verbose && !complete
      ? adviceLines([[longer, 'Continue to shrink this case'], ...next], width, paint)
      : verbose
        ? adviceLines(next, width, paint)
        : []),
  ].join('\n');
}

function sizes(before: RunSize, after: RunSize): string {
  const rows = (['nodes', 'faults', 'operations', 'decisions', 'events'] as const).map((name) => [
    name,
    grouped(before[name]),
    grouped(after[name]),
  ]);
  return table(['', 'before', 'after'], rows, [1, 2]);
}

/** Everything in which the case differs from an idle, fault-free run. */
function contents({ plan, choices }: Case, system: System, width: number, paint: Paint): readonly string[] {
  const faults = plan.faults.map((fault) => {
    const shown = describeFault(fault, {
      subject: null,
      nodes: plan.nodes,
      command: (command) => system.narrate.command(command),
    });
    if ('when' in fault) return indented(`${describeWhen(fault.when)}: ${shown}`, width);
    const [first = '', ...more] = wrap(shown, width - 16);
    const when = `${(fault.at / 1000).toFixed(1).padStart(10)} ms`;
    return [`${paint.dim(when)}  ${first}`, ...more.map((line) => `${' '.repeat(16)}${line}`)];
  });
  const decided = Object.entries(choices.overrides).map(([id, value]) => indented(describeDecision(id, value), width));
  const all = [...faults, ...decided];
  const shown = all.slice(0, MOST_SHOWN).flat();
  const rest = all.length - MOST_SHOWN;
  if (choices.fallback === 'seeded') return ['The random decisions of this case are still drawn from its seed.'];
  if (all.length === 0) return ['The violation needs no fault at all.'];
  const timers = choices.fallback === 'still' ? ' and no election timeouts except these' : '';
  return [
    `The case is fault-free except for the following${timers}:`,
    ...shown,
    ...(rest > 0 ? [`  and ${grouped(rest)} more`] : []),
  ];
}

/** Describes when a triggered fault happens, such as `before the 2nd "append" of node 1`. */
function describeWhen({ point, node, nth: count, side }: When): string {
  const where = side === 'durable' ? 'when the data is on disk after' : side;
  return `${where} the ${nth(count)} "${point}"${node === undefined ? '' : ` of node ${node}`}`;
}
