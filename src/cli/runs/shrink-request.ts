/** The options of `shrink`. */
import type { SubjectRequest } from './subject.ts';

/** The default number of attempts. It is enough to shrink nine out of ten cases completely. */
export const DEFAULT_ATTEMPTS = 30_000;

export interface ShrinkRequest extends SubjectRequest {
  readonly checker: string | undefined;
  /** The file for the shrunk case. Undefined: next to the original case, or in the folder of campaigns. */
  readonly out: string | undefined;
  /** The file for a scenario with the same events. */
  readonly scenario: string | undefined;
  readonly attempts: number;
  /** The time limit. Undefined: none. */
  readonly seconds: number | undefined;
  readonly jobs: number;
  /** Whether existing files may be overwritten. */
  readonly force: boolean;
}
