/**
 * The result of a scenario: its checks, its story, and for each cluster its violations and the case that
 * replays it.
 */
import type { Violation } from '../../facts/checker.ts';
import type { Case } from '../../run/cases/case-type.ts';
import type { Overwritten } from './overwritten.ts';

export interface Check {
  readonly description: string;
  readonly passed: boolean;
  /** The value that was found. If the check failed, also the expected one. */
  readonly detail: string;
}

/** The output of a scenario, in order: sentences, checks, and violations where they were found. */
export type StoryLine =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'check'; readonly check: Check }
  | { readonly type: 'violation'; readonly violation: Violation };

export interface PlayedCluster {
  readonly name: string;
  readonly violations: readonly Violation[];
  readonly overwritten: readonly Overwritten[];
  readonly digest: string;
  /** A replay of this case has the same digest. */
  readonly case: Case;
}

export interface ScenarioResult {
  readonly name: string;
  readonly title: string;
  readonly source: string;
  readonly mutant: string | null;
  /** Whether all checks passed and no checker reported a violation. */
  readonly passed: boolean;
  readonly checks: readonly Check[];
  readonly story: readonly StoryLine[];
  readonly clusters: readonly PlayedCluster[];
  readonly violations: readonly Violation[];
  /** The digest of the cluster. If there are several, a digest of all their digests. */
  readonly digest: string;
}
