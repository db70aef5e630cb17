/** Suggested commands, each with its purpose. */
import { printable } from '../../base/printable.ts';
import type { Paint } from './paint.ts';
import { indented } from './wrap.ts';

export type Advice = readonly (readonly [command: string, why: string])[];

/**
 * Returns the lines of the advice, or none if there is no advice. Sentences are wrapped to `width`, but
 * commands never are.
 */
export function adviceLines(next: Advice, width: number, paint: Paint): readonly string[] {
  if (next.length === 0) return [];
  const lines = next.flatMap(([command, why]) => [
    ...indented(printable(why), width).map((line) => paint.dim(line)),
    `    ${paint.command(printable(command))}`,
  ]);
  return [paint.bold('What to try next'), ...lines];
}
