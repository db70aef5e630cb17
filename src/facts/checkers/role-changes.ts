/**
 * Checks how roles, votes and the known leader may change (Raft §5.1, §5.2):
 * - A node becomes leader of a term at most once, unless its contract allows it to continue after a restart.
 * - A running leader steps down only for a higher term, after the commit of its own removal (dissertation
 *   §4.2.2), or by CheckQuorum (§6.2). CheckQuorum requires that it has not heard from a majority for a full
 *   election timeout.
 * - While a node runs, it does not change or withdraw its vote within a term.
 * - A node that another one regards as the leader of a term has really become its leader.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import { isVoter } from '../quorum.ts';
import type { JournalView, NodeView, RoleChange } from '../views.ts';

/** `checkQuorumUs`: the time without a majority after which a leader may step down; null: it may not. */
export class RoleChanges implements Checker {
  readonly name = 'role-changes';
  readonly class = 'rule';
  private readonly context: CheckContext;
  private readonly checkQuorumUs: Micros | null;
  /** The nodes that have become leader, by term. */
  private readonly led = new Map<number, NodeId[]>();

  constructor(context: CheckContext, checkQuorumUs: Micros | null) {
    this.context = context;
    this.checkQuorumUs = checkQuorumUs;
  }

  onRole(node: NodeView, { from, fromTerm, withoutQuorumUs }: RoleChange): void {
    const { id, currentTerm, role } = node;
    if (from !== 'leader' || currentTerm > fromTerm || isRemoved(node)) return;
    if (this.checkQuorumUs === null) {
      this.reportViolation(
        node,
        'stepped-down-without-a-higher-term',
        role,
        `Node ${id}, the leader of term ${fromTerm}, became a ${role} of the same term (${currentTerm}).`,
      );
    } else if (role !== 'follower' || withoutQuorumUs < this.checkQuorumUs) {
      this.reportViolation(
        node,
        'stepped-down-with-a-quorum',
        role,
        `Node ${id}, the leader of term ${fromTerm}, became a ${role} of the same term (${currentTerm}). ` +
          `It had heard from a majority ${withoutQuorumUs / 1000} ms before, ` +
          `but CheckQuorum waits for ${this.checkQuorumUs / 1000} ms.`,
      );
    }
  }

  onLeader(node: NodeView, _votes: readonly NodeId[], _journal: JournalView, resumes = false): void {
    if (resumes) return;
    const { id, currentTerm } = node;
    const before = this.led.get(currentTerm);
    if (before === undefined) this.led.set(currentTerm, [id]);
    else if (!before.includes(id)) before.push(id);
    else {
      this.reportViolation(
        node,
        'leader-twice',
        'becomeLeader',
        `Node ${id} became leader of term ${currentTerm} a second time.`,
      );
    }
  }

  onVote(node: NodeView, previous: NodeId | null, previousTerm: number): void {
    const { id, currentTerm, votedFor } = node;
    if (previous === null || previousTerm !== currentTerm) return;
    this.reportViolation(
      node,
      'vote-changed',
      'vote',
      `Node ${id} changed its vote in term ${currentTerm} from node ${previous} ` +
        `to ${votedFor === null ? 'no vote' : `node ${votedFor}`}.`,
    );
  }

  onLeaderNamed(node: NodeView): void {
    const { id, currentTerm, leader } = node;
    const known = this.context.ghosts.leaderOf(currentTerm);
    if (known === leader) return;
    this.reportViolation(
      node,
      'wrong-leader-named',
      'follow',
      `Node ${id} regards node ${leader ?? 'none'} as the leader of term ${currentTerm}, ` +
        `but ${known === undefined ? 'no node' : `node ${known}`} became leader of that term.`,
    );
  }

  private reportViolation(node: NodeView, clause: string, kind: string, message: string): void {
    this.context.report({ checker: this, clause, kinds: [kind], message, source: 'Raft §5.1, §5.2', node: node.id });
  }
}

/**
 * Whether a former leader stepped down because it was removed. A removed leader continues to lead, without
 * counting itself, until the configuration without it is committed.
 */
export function isRemoved({ id, role, configuration, commitIndex }: NodeView): boolean {
  return role === 'follower' && !isVoter(configuration, id) && configuration.index <= commitIndex;
}
