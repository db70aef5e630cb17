/**
 * Checks that a leader gives up its leadership only to a node that can win the election (dissertation §3.10).
 * A node that lacks committed entries can't win (Raft §5.4.1), so the cluster would lose its leader for
 * nothing.
 *
 * Only entries count that were committed in terms up to the leader's own, because a deposed leader that does
 * not know it yet can start a transfer too. If the leader has given up the transfer before it steps down,
 * nothing is checked.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { Asked, NodeView, RoleChange } from '../views.ts';

interface Handover {
  readonly target: NodeId;
  readonly term: number;
  /**
   * The last index of the leader's log when it asked. Later entries, such as the end of a joint
   * configuration, may be missing on the target.
   */
  readonly lastIndex: number;
}

export class LeadershipTransfer implements Checker {
  readonly name = 'leadership-transfer';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** The transfers in progress, by leader. */
  private readonly underWay = new Map<NodeId, Handover>();

  constructor(context: CheckContext) {
    this.context = context;
  }

  onCrash({ id }: NodeView): void {
    this.underWay.delete(id);
  }

  onTakeOverAsked({ id, currentTerm, log }: NodeView, target: NodeId): void {
    this.underWay.set(id, { target, term: currentTerm, lastIndex: log.lastIndex });
  }

  onRefused({ id }: NodeView, _reason: string, { kind }: Asked): void {
    if (kind === 'transfer') this.underWay.delete(id);
  }

  onRole(node: NodeView, { fromTerm }: RoleChange): void {
    if (this.underWay.size === 0) return;
    const handover = this.underWay.get(node.id);
    this.underWay.delete(node.id);
    if (handover?.term === fromTerm) this.judge(node, handover);
  }

  /** Checks a transfer after the leader, `node`, has stepped down. */
  private judge({ id, currentTerm }: NodeView, { target, term, lastIndex }: Handover): void {
    const { ghosts, report } = this.context;
    const heir = ghosts.node(target);
    if (heir?.up !== true || heir.role !== 'candidate' || heir.currentTerm !== currentTerm) return;
    // Entries that a later leader has committed do not count, because this leader may not know of them.
    const index = Math.min(ghosts.committedBelow(term + 1), lastIndex);
    if (ghosts.isIn(heir.log, index)) return;
    report({
      checker: this,
      clause: 'lead-given-up-in-vain',
      kinds: ['stepDown'],
      message:
        `Node ${id}, the leader of term ${term}, gave up its leadership to node ${target}, ` +
        `but node ${target} cannot win the election, because it lacks entries that are committed (up ` +
        `to index ${index}). So term ${currentTerm} starts without a leader.`,
      source: 'Raft §5.4.1; dissertation §3.10',
      node: id,
    });
  }
}
