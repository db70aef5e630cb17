/** A workload that can be judged by counting, without searching for an order. */
import { ints } from '../../base/ints.ts';
import { type Data, dataText } from '../formats/data.ts';
import type { HistoryProblem } from '../formats/history-problem.ts';
import type { RecordedOperation, Recording } from '../formats/recording.ts';

export interface WorkloadOptions {
  /** For the model `bank`, the total of all accounts. Undefined means the total in the first read. */
  readonly total: number | undefined;
  readonly allowsNegativeBalances: boolean;
  /**
   * For `set-full`: whether every read after an add must contain its element. If not, the element may appear
   * later.
   */
  readonly isLinearizable: boolean;
}

export interface Finding {
  /** The name of the finding, such as `lost` or `unexpected`. */
  readonly name: string;
  /** A sentence without a full stop. */
  readonly text: string;
  /** The indexes of the operations that show it. */
  readonly operations: readonly number[];
}

export type WorkloadVerdict =
  | {
      readonly type: 'judged';
      readonly findings: readonly Finding[];
      /** Remarks that are not violations. */ readonly remarks?: readonly string[];
    }
  /** The history does not contain enough information. */
  | { readonly type: 'unknown'; readonly reason: string }
  | { readonly type: 'refused'; readonly problem: HistoryProblem };

export interface Workload {
  /** The names of its operations. */
  readonly operations: readonly string[];
  /** Whether the values are lists of steps. A pair is then not a key with its value. */
  readonly hasSteps?: boolean;
  readonly judge: (recording: Recording, options: WorkloadOptions) => WorkloadVerdict;
}

/**
 * Returns the positions of the call and the answer of each operation among all events, or -1 if there is
 * none.
 */
export function placesOf({ operations, events }: Recording): {
  readonly calls: readonly number[];
  readonly answers: readonly number[];
} {
  const calls = ints(operations.length, -1);
  const answers = ints(operations.length, -1);
  for (const [place, event] of events.entries()) {
    if (event < 0) answers[~event] = place;
    else calls[event] = place;
  }
  return { calls, answers };
}

/** Returns the indexes of the operations with this name, in the order of their calls. */
export function numbersOf(
  { operations }: Recording,
  name: string,
  isWanted: (operation: RecordedOperation) => boolean = () => true,
): readonly number[] {
  const numbers: number[] = [];
  for (const [number, operation] of operations.entries()) {
    if (operation.name === name && isWanted(operation)) numbers.push(number);
  }
  return numbers;
}

export function wasAnswered({ result }: RecordedOperation): boolean {
  return result === 'ok';
}

/** Returns equal texts for equal values. */
export function identity(data: Data | undefined): string {
  return dataText(data ?? null);
}

/** Verb forms for the singular and the plural. */
export const IS = ['is', 'are'] as const;
export const WAS = ['was', 'were'] as const;
export const HAS = ['has', 'have'] as const;

/** Returns the values with the matching verb form, as the beginning of a sentence. */
export function enumeratedWith(
  verb: readonly [one: string, many: string],
  values: readonly string[],
  one: string,
  many: string,
): string {
  return `${enumerated(values, one, many)} ${verb[values.length === 1 ? 0 : 1]}`;
}

/** Lists values as in `3 elements: 1, 2, 3`. If there are many, lists only the first ones. */
export function enumerated(values: readonly string[], one: string, many: string): string {
  const shown = values.slice(0, 5).join(', ');
  return values.length === 1
    ? `${one} ${shown}`
    : `${values.length} ${many}: ${shown}${values.length > 5 ? ', ...' : ''}`;
}
