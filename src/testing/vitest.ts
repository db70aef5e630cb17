/**
 * A matcher for vitest: `expect(plan).toSurvive()`. Importing this file registers it. It accepts a plan that
 * `plan()` of `whitewater/fast-check` generated, or a saved case.
 */
import { expect } from 'vitest';
import { writeWhole } from '../io/whole-file.ts';
import { fallenText, survivedText } from '../report/runs/survival-text.ts';
import { formatCase } from '../run/cases/case.ts';
import { expecting } from '../run/cases/expecting.ts';
import { problemText } from '../run/cases/problems.ts';
import { run } from '../run/run.ts';
import { parseSubject, type RunOptions } from '../run/test-plan.ts';
import { findSystem } from '../systems/registry.ts';

export interface SurvivalOptions extends RunOptions {
  /**
   * If the test fails, the case is written to this file, ready for `whitewater replay`. While a property
   * shrinks, each smaller case overwrites the file.
   */
  readonly saveTo?: string;
  /** Whether the error message contains the case as JSON. Default: false. */
  readonly showCase?: boolean;
}

declare module 'vitest' {
  interface Matchers<T> {
    /** Runs the plan, and passes if the run ends with a verdict and without violations. */
    toSurvive: (options?: SurvivalOptions) => T;
  }
}

/** The maximum number of problems that an error message lists for an invalid input. */
const MOST_PROBLEMS = 5;

expect.extend({
  toSurvive(received: unknown, options: SurvivalOptions = {}) {
    const parsed = parseSubject(received, options);
    if (!parsed.ok) {
      const problems = parsed.problems.slice(0, MOST_PROBLEMS).map((problem) => `\n  ${problemText(problem)}`);
      throw new TypeError(`toSurvive takes a Plan or a Case; this value is neither:${problems.join('')}`);
    }
    const { testCase, system } = parsed;
    const outcome = run(testCase, system);
    const pass = outcome.verdict === 'passed';
    const isWrong = this.isNot ? pass : !pass;
    const file = isWrong && options.saveTo !== undefined ? options.saveTo : null;
    if (file !== null) writeWhole(file, formatCase(expecting(testCase, outcome)));
    const words = findSystem(system.name) === system ? [] : ['--system', 'FILE.js'];
    const text = { file, words, showCase: options.showCase ?? false };
    return { pass, message: () => (pass ? survivedText : fallenText)(testCase, outcome, text) };
  },
});
