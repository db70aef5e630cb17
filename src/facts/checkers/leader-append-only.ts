/**
 * Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries"
 * (Raft Fig. 3). The new entries are of the leader's own term (§5.3).
 */
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class LeaderAppendOnly implements Checker {
  readonly name = 'leader-append-only';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onTruncate(node: NodeView, fromIndex: number, previousLastIndex: number): void {
    if (node.role !== 'leader') return;
    this.context.report({
      checker: this,
      clause: 'leader-truncated',
      kinds: ['truncate'],
      message:
        `Node ${node.id}, the leader of term ${node.currentTerm}, ` +
        `removed or replaced entries ${fromIndex} to ${previousLastIndex} of its own log.`,
      source: 'Raft Fig. 3, Leader Append-Only',
      node: node.id,
    });
  }

  onAppend(node: NodeView, index: number, term: number): void {
    if (term !== node.currentTerm && node.role === 'leader') this.reportForeignTerm(node, index, term);
  }

  private reportForeignTerm(node: NodeView, index: number, term: number): void {
    this.context.report({
      checker: this,
      clause: 'foreign-term-appended',
      kinds: ['append'],
      message:
        `Node ${node.id}, the leader of term ${node.currentTerm}, ` +
        `appended an entry of another term (${term}) at index ${index}.`,
      source: 'Raft §5.3',
      node: node.id,
    });
  }
}
