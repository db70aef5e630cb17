/** The texts of `demo`, which prints them part by part while it works. */
import { assert } from '../../base/assert.ts';
import type { StoryStep } from '../../debug/explain/explain-result.ts';
import type { RunSize, ShrinkResult } from '../../debug/shrink/shrink-result.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Outcome } from '../../run/run.ts';
import type { Variant } from '../../system-interface/system.ts';
import { enumerated } from '../../system-interface/words.ts';
import type { Paint } from '../terminal/paint.ts';
import { counted } from '../terminal/table.ts';
import { indented, wrap } from '../terminal/wrap.ts';

export function demoIntroduction({ explanation, source }: Variant, width: number, paint: Paint): readonly string[] {
  return [
    paint.bold('One rule is removed from Raft:'),
    ...indented(explanation, width),
    paint.dim(`  Source: ${source}`),
    '',
    ...wrap('Each seed draws another set of crashes, delays and partitions. Checkers watch every step:', width),
  ];
}

/** Describes one seed: in one line if it has no violation, in several lines if it has one. */
export function demoSeed(
  seed: number,
  { events }: Outcome,
  violation: Violation | undefined,
  width: number,
  paint: Paint,
): readonly string[] {
  if (violation === undefined) return [`  seed ${seed}  ${paint.good('no violation')} in ${counted(events, 'event')}`];
  return [
    `  seed ${seed}  ${paint.bad(`violates ${violation.checker}`)} after ${counted(events, 'event')}`,
    ...indented(violation.message, width, ' '.repeat(10)),
    '',
  ];
}

export function demoShrinking({ before, after }: ShrinkResult, width: number): readonly string[] {
  assert(before !== null && after !== null, 'a failing case has been shrunk');
  const text = `This run is shrunk from ${contents(before)} to ${contents(after)}. This is what remains:`;
  return [...wrap(text, width), ''];
}

/** Formats a size as `35 faults, 11 requests and 132 random decisions`. */
function contents({ faults, operations, decisions }: RunSize): string {
  const parts = [
    [faults, 'fault'],
    [operations, 'request'],
    [decisions, 'random decision'],
  ] as const;
  return enumerated(parts.filter(([count]) => count > 0).map(([count, noun]) => counted(count, noun)));
}

/** `survives`: whether Raft without the mutant passes the same faults. */
export function demoStory(
  steps: readonly StoryStep[],
  { message }: Violation,
  survives: boolean,
  width: number,
  paint: Paint,
): readonly string[] {
  return [
    ...steps.flatMap(({ subject, text }, i) => {
      const [first = '', ...more] = indented(`${subject} ${text}.`, width, '     ');
      return [`  ${i + 1}. ${first.trimStart()}`, ...more];
    }),
    ...indented(message, width, '  => ').map((line, i) =>
      i === 0 ? paint.bad(line) : paint.bad(line.replace('=>', '  ')),
    ),
    '',
    ...(survives ? [...wrap('With the rule in place, Raft survives the same faults.', width), ''] : []),
  ];
}
