/**
 * Checks that committed entries never change. Nodes that commit the same index must commit the same log up to
 * there (Raft Fig. 3), and a running node must not remove an entry that it knows to be committed. After a
 * crash, the log in memory may end before such an entry.
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class CommittedIsForEver implements Checker {
  readonly name = 'committed-is-for-ever';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** The commit index of each node before the current step, by node. */
  private readonly committedBy: number[] = [];

  constructor(context: CheckContext) {
    this.context = context;
  }

  onBoot(node: NodeView): void {
    this.committedBy[node.id] = node.commitIndex;
  }

  onTruncate(node: NodeView, fromIndex: number): void {
    const committed = this.committedBy[node.id] ?? 0;
    if (fromIndex > committed) return;
    this.context.report({
      checker: this,
      clause: 'committed-entry-dropped',
      kinds: ['truncate'],
      message:
        `Node ${node.id} removed or replaced log entries from index ${fromIndex} on, ` +
        `although it knew that the log was committed up to index ${committed}.`,
      source: 'Raft Fig. 3, §5.4',
      node: node.id,
      involves: known(this.context.ghosts.committed(fromIndex)?.event),
    });
  }

  onCommit(node: NodeView, previous: number): void {
    const { id, log, commitIndex } = node;
    this.committedBy[id] = commitIndex;
    const last = Math.min(commitIndex, log.lastIndex);
    for (let index = Math.max(previous + 1, log.firstIndex - 1); index <= last; index++) {
      const committed = this.context.ghosts.committed(index);
      if (committed !== undefined && committed.prefixHash !== log.prefixHashAt(index)) {
        this.reportDiffering(node, index, committed);
      }
    }
  }

  private reportDiffering(
    { id, log }: NodeView,
    index: number,
    before: { readonly term: number; readonly event: number },
  ): void {
    this.context.report({
      checker: this,
      clause: 'committed-twice',
      kinds: ['commit'],
      message:
        `Node ${id} committed an entry of term ${log.termAt(index)} at index ${index}, but a different log, ` +
        `with an entry of term ${before.term} at that index, had been committed before.`,
      source: 'Raft Fig. 3, State Machine Safety',
      node: id,
      involves: known(before.event),
    });
  }
}
