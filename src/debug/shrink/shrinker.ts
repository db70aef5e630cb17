/**
 * The state of shrinking: the current proposal, the smallest case so far, and the number of attempts. This is
 * pure code: the caller runs the proposed cases and answers which one shows the violation.
 */
import type { ViolatingRun } from '../../run/target.ts';
import type { System } from '../../system-interface/system.ts';
import { type Aim, aimAt, violationIn } from './aim.ts';
import { type Conversation, cutBehind, type FailingCase, type Proposal, type Shown } from './conversation.ts';
import { isSmaller } from './measure.ts';
import { shrinking } from './shrink.ts';
import { counted } from './tidy.ts';

export class Shrinker {
  readonly aim: Aim;
  /** The smallest case so far. At first it is the original case without everything after the violation. */
  best: FailingCase;
  /**
   * The number of cases that were tried. For each accepted case, later cases of the same proposal do not
   * count.
   */
  attempts = 0;
  /** The cases to try next, or null if shrinking is complete. */
  proposal: Proposal | null = null;
  private readonly conversation: Conversation;

  /** `found` must be the result of a run that shows the violation. */
  constructor({ testCase, violation }: ViolatingRun, system: System) {
    const from = { testCase, timeUs: violation.timeUs, event: violation.event };
    this.aim = aimAt(testCase, violation, system);
    this.best = cutBehind(from);
    this.conversation = shrinking(from, system);
    this.goOn(null);
  }

  /** Reports which of the proposed cases was the first to show the violation, or null if none did. */
  answer(shown: Shown | null): void {
    const { proposal } = this;
    if (proposal === null) return;
    this.attempts += shown === null ? proposal.count : shown.index + 1;
    const testCase = shown === null ? null : proposal.make(shown.index);
    if (shown !== null && testCase !== null) {
      const failing = cutBehind({ testCase, timeUs: shown.timeUs, event: shown.event });
      if (isSmaller(failing.testCase, this.best.testCase)) this.best = failing;
    }
    this.goOn(shown);
  }

  /**
   * Called when shrinking is stopped early. Renumbers the nodes and clients of the smallest case, because
   * scripts need consecutive numbers. This takes at most two runs.
   */
  wrapUp(system: System): void {
    if (this.proposal === null) return;
    for (const testCase of counted(this.best.testCase, system)) {
      const seen = violationIn(testCase, system, this.aim);
      if (seen === null) continue;
      this.best = { testCase, ...seen };
      return;
    }
  }

  private goOn(shown: Shown | null): void {
    const step = this.conversation.next(shown);
    this.proposal = step.done === true ? null : step.value;
    // The final case has also been tidied, which does not make it smaller.
    if (step.done === true) this.best = step.value;
  }
}
