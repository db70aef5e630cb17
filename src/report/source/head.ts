/**
 * Writes the head of a script that is generated from a case: its title, its source, and a comment that describes
 * the run and the violation.
 */
import type { Violation } from '../../facts/checker.ts';
import type { Plan } from '../../kernel/plan.ts';
import type { System, Variant } from '../../system-interface/system.ts';
import { counted } from '../terminal/table.ts';
import { capitalised, shortened, tame } from './code.ts';
import { type Seen, describeBriefly } from './news.ts';

interface Head {
  /** The mutant. Undefined if the run has a violation without a mutant. */
  readonly variant: Variant | undefined;
  readonly plan: Plan;
  readonly target: Violation;
  readonly system: System;
  readonly seen: Seen;
}

/** Returns a sentence without the full stop. */
export function titleOf(variant: Variant | undefined, { checker }: Violation): string {
  if (variant === undefined) return `A violation of ${checker}`;
  const { id, explanation } = variant;
  const lowered = explanation.charAt(0).toLowerCase() + explanation.slice(1);
  return `${id}: ${lowered.replace(/\.$/, '')}`;
}

/** Returns the section of the paper that describes the correct behaviour. */
export function sourceOf(variant: Variant | undefined, target: Violation): string {
  const source = tame(variant?.source ?? target.source);
  if (/^Raft\b/.test(source)) return source;
  return source.startsWith('dissertation') ? `Raft ${source}` : `Raft: ${source}`;
}

export function headParagraphs({ variant, plan, target, system, seen }: Head): readonly string[] {
  const { checker, message, source } = target;
  const story = describeBriefly(seen.trace, system, target).join(' ');
  const led = story === '' ? '' : `${story} `;
  const verdict = `${led}Then ${checker} reports a violation: ${shortened(message)}`;
  const rule = `The checker is based on ${source}.`;
  if (variant === undefined) {
    return [`${capitalised(titleOf(variant, target))}.`, verdict, rule, FAILS];
  }
  const { id, explanation } = variant;
  return [
    explanation,
    `This run shows it with \`--break ${id}\` in a cluster of ${counted(plan.nodes.length, 'node')}. ${verdict}`,
    `For the correct behaviour see ${variant.source}. ${rule}`,
    PASSES,
  ];
}

const PASSES = 'The comments below describe the run with the mutant. Without it, the same faults cause no violation.';
const FAILS = 'This run uses no mutant: the comments below describe what the system itself does.';
