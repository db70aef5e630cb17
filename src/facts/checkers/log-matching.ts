/**
 * Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical in
 * all entries up through the given index" (Raft Fig. 3). This compares all logs of the whole run, including
 * those that no longer exist.
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class LogMatching implements Checker {
  readonly name = 'log-matching';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onAppend(node: NodeView, index: number, term: number, prefixHash: number): void {
    if (this.context.ghosts.prefixHash(index, term) !== prefixHash) this.reportViolation(node, index, term);
  }

  private reportViolation(node: NodeView, index: number, term: number): void {
    const { ghosts, report } = this.context;
    report({
      checker: this,
      clause: 'prefixes-differ',
      kinds: ['append'],
      message:
        `Node ${node.id} appended an entry of term ${term} at index ${index}, ` +
        'but another log with an entry of the same term at that index has different contents up to there.',
      source: 'Raft Fig. 3, Log Matching',
      node: node.id,
      involves: known(ghosts.prefixEvent(index, term)),
    });
  }
}
