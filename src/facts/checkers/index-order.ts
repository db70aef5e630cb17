/**
 * Checks the order of a node's indexes: first index - 1 <= snapshot <= applied <= commit <= last index. As
 * long as the node runs, its term and its snapshot, commit and applied indexes never decrease (Raft Fig. 2,
 * §5.3, §7). A restart may lower the commit and applied indexes. Whether it may lower the term is left to
 * other checkers.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class IndexOrder implements Checker {
  readonly name = 'index-order';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onStep(
    node: NodeView,
    termBefore: number,
    commitBefore: number,
    appliedBefore: number,
    snapshotBefore: number,
  ): void {
    const { currentTerm, commitIndex, lastApplied, log } = node;
    const snapshot = node.snapshot?.index ?? 0;
    if (currentTerm < termBefore) this.reportFall(node, 'term-fell', termBefore, currentTerm);
    else if (commitIndex < commitBefore) this.reportFall(node, 'commit-fell', commitBefore, commitIndex);
    else if (snapshot < snapshotBefore) this.reportFall(node, 'snapshot-fell', snapshotBefore, snapshot);
    else if (lastApplied < appliedBefore) this.reportFall(node, 'applied-fell', appliedBefore, lastApplied);
    if (
      log.firstIndex - 1 > snapshot ||
      snapshot > lastApplied ||
      lastApplied > commitIndex ||
      commitIndex > log.lastIndex
    ) {
      this.reportDisorder(node, snapshot);
    }
  }

  private reportDisorder(
    { id, commitIndex, lastApplied, log: { firstIndex, lastIndex } }: NodeView,
    snapshot: number,
  ): void {
    if (firstIndex - 1 > snapshot) {
      this.reportViolation(
        id,
        'compacted-beyond-snapshot',
        `has a log that starts at index ${firstIndex}, but its snapshot ends at index ${snapshot}`,
      );
    }
    if (snapshot > lastApplied) {
      this.reportViolation(
        id,
        'snapshot-beyond-applied',
        `has a snapshot up to index ${snapshot}, but has applied the log only up to index ${lastApplied}`,
      );
    }
    if (lastApplied > commitIndex) {
      this.reportViolation(
        id,
        'applied-beyond-commit',
        `has applied the log up to index ${lastApplied}, beyond its commit index ${commitIndex}`,
      );
    }
    if (commitIndex > lastIndex) {
      this.reportViolation(
        id,
        'commit-beyond-log',
        `has commit index ${commitIndex}, but its log ends at index ${lastIndex}`,
      );
    }
  }

  private reportFall({ id }: NodeView, clause: keyof typeof FALLS, from: number, to: number): void {
    this.reportViolation(id, clause, FALLS[clause](from, to));
  }

  private reportViolation(node: NodeId, clause: string, what: string): void {
    const message = `Node ${node} ${what}.`;
    this.context.report({ checker: this, clause, kinds: ['step'], message, source: 'Raft Fig. 2, §5.3, §7', node });
  }
}

/** For each clause, the words that follow "Node 1". */
const FALLS = {
  'term-fell': (from: number, to: number) => `went back from term ${from} to ${to}`,
  'commit-fell': (from: number, to: number) => `lowered its commit index from ${from} to ${to}`,
  'snapshot-fell': (from: number, to: number) =>
    `went back from a snapshot up to index ${from} to one up to index ${to}`,
  'applied-fell': (from: number, to: number) => `lowered lastApplied from ${from} to ${to}`,
};
