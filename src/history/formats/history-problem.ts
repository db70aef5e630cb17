/**
 * A problem in a recorded history. Reading stops there, because an incomplete history could lead to a wrong
 * verdict.
 */
import { printable } from '../../base/printable.ts';

export interface HistoryProblem {
  /** From 1, or 0 if the problem does not belong to a line. */
  readonly line: number;
  /** What was expected, as a sentence without a full stop. */
  readonly message: string;
  /** The text that was found, shortened if it is long. Null if there is nothing to show. */
  readonly found: string | null;
}

/** The content of a history, or the problem that prevents reading it. */
export type Readable<Content> =
  ({ readonly ok: true } & Content) | { readonly ok: false; readonly problem: HistoryProblem };

/** The maximum number of characters from a file that a message contains. */
const LONGEST = 120;

export function historyProblem(line: number, message: string, found: string | null = null): HistoryProblem {
  return { line, message, found: found !== null && found.length > LONGEST ? `${found.slice(0, LONGEST)}...` : found };
}

/**
 * Describes a problem in one line: its position, what was expected and what was found. Control characters
 * from the file are escaped.
 */
export function historyProblemText(problem: HistoryProblem): string {
  const text = problem.line === 0 ? problem.message : `line ${problem.line}: ${problem.message}`;
  return printable(problem.found === null ? text : `${text}; found ${problem.found}`);
}
