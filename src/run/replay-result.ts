/**
 * The results of replays as plain JSON, for one case and for a folder of cases. `replay --json` prints them.
 */
import type { Violation } from '../facts/checker.ts';
import type { Case } from './cases/case-type.ts';
import type { Difference } from './event-log.ts';
import type { Outcome } from './run.ts';
import type { NodeStateText } from './state-at.ts';

export interface ReplayResult {
  readonly verdict: Outcome['verdict'];
  /** The first violation, or null if there was none. */
  readonly violation: Violation | null;
  readonly digest: string;
  readonly events: number;
  readonly virtualSeconds: number;
  readonly violations: readonly Violation[];
  readonly unknown: string | null;
  readonly system: string;
  readonly mutant: string | null;
  /** Null if the case expects nothing, or if options on the command line changed the run. */
  readonly expectation: ExpectationResult | null;
  readonly programVersion: { readonly case: string; readonly here: string };
  readonly deterministic?: boolean;
  readonly firstDifference?: Difference | null;
  readonly trace?: readonly string[];
  readonly states?: readonly NodeStateText[];
  readonly history?: WrittenHistory;
  /** The path of the HTML page, if one was written. */
  readonly page?: string;
}

/** The file with the recorded history of the clients. */
export interface WrittenHistory {
  readonly file: string;
  readonly operations: number;
  /** The number of stale reads. They are not in the file, because they promise less than the other reads. */
  readonly staleReads: number;
}

export interface ExpectationResult {
  /** The expected violation. Both members are null if the run is expected to pass. */
  readonly checker: string | null;
  readonly signature: string | null;
  /** Whether the run shows the expected violation, or passes if that is expected. */
  readonly shown: boolean;
  /** Whether the digest is the recorded one, which means that the run is exactly the same. */
  readonly sameDigest: boolean;
}

/** The result of one case of the corpus. */
export interface CorpusEntry {
  readonly file: string;
  readonly verdict: 'passed' | 'violated' | 'unknown';
  /** The signature of the first violation, or null if there was none. */
  readonly found: string | null;
  /** The signature that the case expects, or null if the run is expected to pass. */
  readonly expected: string | null;
  readonly asExpected: boolean;
  readonly digest: string;
  /** Whether the digest is the recorded one, or null if none was recorded. */
  readonly sameDigest: boolean | null;
  readonly replay: string;
}

export interface CorpusResult {
  readonly cases: readonly CorpusEntry[];
  readonly asExpected: number;
  readonly different: number;
}

/** Compares the outcome of a run with the expectation of its case. Returns null if the case has none. */
export function compare(testCase: Case, outcome: Outcome): ExpectationResult | null {
  const { expect } = testCase;
  if (expect === undefined) return null;
  const { checker, signature, digest } = expect;
  const shown =
    signature === null
      ? outcome.verdict === 'passed'
      : outcome.violations.some((violation) => violation.signature === signature);
  return { checker, signature, shown, sameDigest: outcome.digest === digest };
}
