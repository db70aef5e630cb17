/**
 * The result of a command as a list of tests, which all machine-readable formats use. Each test passed,
 * failed, was skipped or has no verdict. Each command decides what its tests are, and each format has its own
 * file.
 */
import { printable } from '../../base/printable.ts';

export interface TestReport {
  /** The name of the whole report, such as `campaign raft/default`. */
  readonly name: string;
  /** A summary of all tests in one sentence. */
  readonly summary: string;
  readonly wallSeconds: number | null;
  readonly properties: readonly (readonly [name: string, value: string])[];
  readonly tests: readonly TestResult[];
}

export interface TestResult {
  /** The common name of related tests. */
  readonly group: string;
  readonly name: string;
  /** `unknown` means that there is no verdict. */
  readonly status: 'passed' | 'failed' | 'unknown' | 'skipped';
  /** What is wrong, or why the test was skipped. Empty if it passed. */
  readonly message: string;
  /** Further information, one line each. */
  readonly details: readonly string[];
  /** The file of the test, such as a case or a script. */
  readonly file: string | null;
  /** The command that reproduces the result. */
  readonly command: string | null;
}

/**
 * Returns all text of a test, one line each. Line breaks within the texts are escaped, so that no text can
 * start a line that a CI system interprets as a command.
 */
export function detailText({ message, details, command }: TestResult): string {
  return [message, ...details, ...(command === null ? [] : [`replay: ${command}`])]
    .filter((line) => line !== '')
    .map(printable)
    .join('\n');
}
