/**
 * Checks that a definite failure is true: if a client was told that its operation failed, the operation has
 * not taken effect and never will. An operation without an answer may do either (`ok`, `fail` and `info` in
 * Jepsen).
 */
import type { CheckContext, Checker } from '../checker.ts';
import type { Asked, ByAsked, NodeView } from '../views.ts';

export class DefiniteAnswers implements Checker {
  readonly name = 'definite-answers';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly failed: ByAsked<boolean> = [];
  /** Operations that took effect before their clients got an answer, with their log index. */
  private readonly effects: ByAsked<number> = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  onEffect(node: NodeView, index: number, asked: Asked, tookEffect: boolean): void {
    if (!tookEffect || asked.client === null) return;
    if (this.failed[asked.id] === true) {
      this.reportViolation(asked, 'took-effect-after-failing', 'apply', index, node.id);
    } else this.effects[asked.id] = index;
  }

  onReturned(asked: Asked): void {
    this.effects[asked.id] = undefined;
  }

  onFailed(asked: Asked): void {
    this.failed[asked.id] = true;
    const index = this.effects[asked.id];
    if (index !== undefined) this.reportViolation(asked, 'failed-after-taking-effect', 'reply', index);
  }

  private reportViolation({ client, number }: Asked, clause: string, kind: string, index: number, node?: number): void {
    const message =
      `Operation ${number} of client ${client ?? 'nobody'} took effect at index ${index}, ` +
      'but its client was told that it had definitely failed.';
    const source = 'Jepsen: ok, fail and info';
    this.context.report({
      checker: this,
      clause,
      kinds: [kind],
      message,
      source,
      ...(node === undefined ? {} : { node }),
    });
  }
}
