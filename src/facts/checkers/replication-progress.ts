/**
 * Checks what a leader knows about its followers (Raft §5.3). When `matchIndex` rises, the follower must have
 * had the leader's log up to there on disk at some time. It need not have it any more, because a deposed
 * leader's knowledge may be out of date. Within a term, `matchIndex` never decreases, unless the follower was
 * removed and added again. It is always below `nextIndex`.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class ReplicationProgress implements Checker {
  readonly name = 'replication-progress';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onProgress(node: NodeView, follower: NodeId, previous: number, matchIndex: number, nextIndex: number): void {
    const { log } = node;
    if (matchIndex < previous) {
      this.reportViolation(
        node,
        'match-fell',
        `lowered matchIndex of node ${follower} from ${previous} to ${matchIndex}`,
      );
    } else if (matchIndex >= nextIndex) {
      this.reportViolation(
        node,
        'match-not-below-next',
        `has nextIndex ${nextIndex} for node ${follower}, but it must be above its matchIndex ${matchIndex}`,
      );
    } else if (matchIndex === previous) {
      return;
    } else if (matchIndex > log.lastIndex) {
      this.reportViolation(
        node,
        'match-beyond-log',
        `raised matchIndex of node ${follower} to ${matchIndex}, but its own log ends at index ${log.lastIndex}`,
      );
    } else if (!this.hasHeld(follower, node, matchIndex)) {
      this.reportViolation(
        node,
        'match-never-held',
        `raised matchIndex of node ${follower} from ${previous} to ${matchIndex}, ` +
          `but that node has never had the leader's log on disk up to there`,
      );
    }
  }

  /** If the leader has compacted its log beyond `index`, that part was committed. */
  private hasHeld(follower: NodeId, { log }: NodeView, index: number): boolean {
    const { ghosts } = this.context;
    const isShown = index >= log.firstIndex - 1;
    const prefixHash = isShown ? log.prefixHashAt(index) : ghosts.committed(index)?.prefixHash;
    return prefixHash !== undefined && ghosts.hasHeld(follower, index, prefixHash);
  }

  private reportViolation({ id, currentTerm }: NodeView, clause: string, what: string): void {
    const message = `Node ${id}, the leader of term ${currentTerm}, ${what}.`;
    this.context.report({ checker: this, clause, kinds: ['progress'], message, source: 'Raft §5.3, Fig. 2', node: id });
  }
}
