/**
 * Checks that terms never decrease along a log, and that a node has no entry of a term that is higher than
 * its own. Ongaro's proof of raft.tla has the first rule as a lemma.
 */
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

const SOURCE = 'dissertation, appendix B; raft.tla';

export class MonotonicLogTerms implements Checker {
  readonly name = 'monotonic-log-terms';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onAppend(node: NodeView, index: number, term: number): void {
    const before = node.log.termAt(index - 1);
    if (term < before || term > node.currentTerm) this.reportAppended(node, index, term, before);
  }

  onBoot({ id, currentTerm, log }: NodeView): void {
    const last = log.termAt(log.lastIndex);
    if (last <= currentTerm) return;
    const message = `Node ${id} started in term ${currentTerm}, but its log ends with an entry of term ${last}.`;
    this.context.report({
      checker: this,
      clause: 'term-not-reached',
      kinds: ['boot'],
      message,
      source: SOURCE,
      node: id,
    });
  }

  private reportAppended(node: NodeView, index: number, term: number, before: number): void {
    const message =
      term < before
        ? `Node ${node.id} appended an entry of term ${term} at index ${index}, after one of term ${before}.`
        : `Node ${node.id} has an entry of term ${term} at index ${index}, ` +
          `but is itself still in term ${node.currentTerm}.`;
    const clause = term < before ? 'term-fell' : 'term-not-reached';
    this.context.report({ checker: this, clause, kinds: ['append'], message, source: SOURCE, node: node.id });
  }
}
