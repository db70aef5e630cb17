/** The width and the colours of text on the present output. */
import type { TimelineOptions } from '../../report/runs/timeline.ts';
import type { Output } from './output.ts';

/** The maximum line length for sentences, so that they remain easy to read. */
const LONGEST_LINE = 100;

export function lookOf({ paint, json }: Output): TimelineOptions {
  if (json) return {};
  const { dim, bold, bad } = paint;
  const looks = { time: dim, subject: bold, cause: dim, quiet: dim, violation: bad };
  const width = process.stdout.isTTY ? process.stdout.columns : 110;
  return { paint: (look, text) => looks[look](text), width };
}

/** Returns the width for tables. It is unlimited for files, because their readers can scroll. */
export function tableWidth(): number {
  return process.stdout.isTTY ? process.stdout.columns : Infinity;
}

/** Returns the width at which sentences are wrapped. */
export function textWidth(): number {
  return process.stdout.isTTY ? Math.max(20, Math.min(process.stdout.columns, LONGEST_LINE)) : LONGEST_LINE;
}
