/** The options of `bisect`. */
import type { SubjectRequest } from './subject.ts';

/** The highest values that `--runs` and `--points` accept. */
export const MOST_RUNS = 100_000;
export const MOST_POINTS = 10_000;

export interface BisectRequest extends SubjectRequest {
  readonly checker: string | undefined;
  /** The number of continuations for each point. */
  readonly runs: number;
  /** The maximum number of points, which are events to continue from. */
  readonly points: number;
  readonly jobs: number;
  /** The file for the plot. */
  readonly svg: string | undefined;
  /** Whether an existing file may be overwritten. */
  readonly force: boolean;
}
