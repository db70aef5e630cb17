/**
 * Checks the order of a node's indexes: first index - 1 <= snapshot <= applied <= commit <= last index. As
 * long as the node runs, its term and its snapshot, commit and applied indexes never decrease (Raft Fig. 2,
 * §5.3, §7). A restart may lower the commit and applied indexes. Whether it may lower the term is left to
 * other checkers.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

interface Seen {
  term: number;
  commit: number;
  applied: number;
  snapshot: number;
}

export class IndexOrder implements Checker {
  readonly name = 'index-order';
  readonly class = 'rule';
  private readonly context: CheckContext;
  /** By node. */
  private readonly before: (Seen | undefined)[] = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  onBoot(node: NodeView): void {
    const { currentTerm: term, commitIndex: commit, lastApplied: applied } = node;
    this.before[node.id] = { term, commit, applied, snapshot: node.snapshot?.index ?? 0 };
  }

  onStep(node: NodeView): void {
    const { currentTerm, commitIndex, lastApplied, log } = node;
    const snapshot = node.snapshot?.index ?? 0;
    const seen = this.before[node.id];
    if (seen !== undefined) {
      if (currentTerm < seen.term || commitIndex < seen.commit || snapshot < seen.snapshot || lastApplied < seen.applied) {
        this.tellFall(node, snapshot, seen);
      }
      seen.term = currentTerm;
      seen.commit = commitIndex;
      seen.applied = lastApplied;
      seen.snapshot = snapshot;
    }
    if (log.firstIndex - 1 > snapshot || snapshot > lastApplied || lastApplied > commitIndex || commitIndex > log.lastIndex) {
      this.tellDisorder(node, snapshot);
    }
  }

  private tellDisorder({ id, commitIndex, lastApplied, log: { firstIndex, lastIndex } }: NodeView, snapshot: number): void {
    if (firstIndex - 1 > snapshot) {
      this.tell(id, 'compacted-beyond-snapshot', `has a log that starts at index ${firstIndex}, but its snapshot ends at index ${snapshot}`);
    }
    if (snapshot > lastApplied) {
      this.tell(id, 'snapshot-beyond-applied', `has a snapshot up to index ${snapshot}, but has applied the log only up to index ${lastApplied}`);
    }
    if (lastApplied > commitIndex) {
      this.tell(id, 'applied-beyond-commit', `has applied the log up to index ${lastApplied}, beyond its commit index ${commitIndex}`);
    }
    if (commitIndex > lastIndex) {
      this.tell(id, 'commit-beyond-log', `has commit index ${commitIndex}, but its log ends at index ${lastIndex}`);
    }
  }

  private tellFall({ id, currentTerm: term, commitIndex: commit, lastApplied: applied }: NodeView, snapshot: number, seen: Seen): void {
    if (term < seen.term) this.tell(id, 'term-fell', `went back from term ${seen.term} to ${term}`);
    if (commit < seen.commit) this.tell(id, 'commit-fell', `lowered its commit index from ${seen.commit} to ${commit}`);
    if (snapshot < seen.snapshot) {
      this.tell(id, 'snapshot-fell', `went back from a snapshot up to index ${seen.snapshot} to one up to index ${snapshot}`);
    }
    if (applied < seen.applied) this.tell(id, 'applied-fell', `lowered lastApplied from ${seen.applied} to ${applied}`);
  }

  private tell(node: NodeId, clause: string, what: string): void {
    const message = `Node ${node} ${what}.`;
    this.context.report({ checker: this, clause, kinds: ['step'], message, source: 'Raft Fig. 2, §5.3, §7', node });
  }
}
