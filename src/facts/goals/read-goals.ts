/**
 * Goals of reads that do not go through the log (dissertation §6.4).
 */
import type { GoalGroup } from '../goal-group.ts';
import type { Asked, ByAsked, NodeView } from '../views.ts';

export class ReadGoals implements GoalGroup {
  readonly name = 'the goals of reads';
  readonly reached = {
    'read-by-read-index': 0,
    'read-by-lease': 0,
    'follower-read-served': 0,
    'stale-read-served-by-a-follower': 0,
    'lease-expired-under-a-partition': 0,
    'read-waited-for-the-no-op': 0,
    'read-failed-with-its-leader': 0,
    'follower-read-without-a-read-index': 0,
    'stale-read-behind-refused': 0,
    'stale-read-went-back': 0,
  };
  /** The last request that reached a node, if the node answered it in the same step. */
  private answeredAtOnce: Asked | null = null;
  /** Reads that had to wait until their leader had committed the first entry of its term. */
  private readonly waiting: ByAsked<NodeView> = [];
  /** The highest position that a client had seen, now and at the start of each stale read. */
  private highest = 0;
  private readonly highestAtStart: ByAsked<number> = [];

  onInvoked(asked: Asked): void {
    if (asked.way === 'stale') this.highestAtStart[asked.id] = this.highest;
  }

  onAsked(node: NodeView, asked: Asked, answered: boolean): void {
    this.answeredAtOnce = answered ? asked : null;
    if (asked.kind === 'read' && asked.way !== 'stale') this.readArrives(node, asked, answered);
  }

  onAcknowledged(node: NodeView, _position: number, _isOwn: boolean, asked: Asked): void {
    if (asked.kind !== 'read') return;
    const { way } = asked;
    if (way === 'readIndex') this.reached['read-by-read-index']++;
    else if (way === 'lease' && this.answeredAtOnce === asked) this.reached['read-by-lease']++;
    else if (way === 'follower' && node.role !== 'leader') this.reached['follower-read-served']++;
    else if (way === 'stale' && node.role !== 'leader') this.reached['stale-read-served-by-a-follower']++;
    if (this.waiting[asked.id] !== node) return;
    this.waiting[asked.id] = undefined;
    this.reached['read-waited-for-the-no-op']++;
  }

  onRefused(_node: NodeView, reason: string, { kind }: Asked): void {
    if (kind !== 'read') return;
    if (reason === 'no-longer-leader') this.reached['read-failed-with-its-leader']++;
    if (reason === 'no-read-index') this.reached['follower-read-without-a-read-index']++;
    if (reason === 'behind') this.reached['stale-read-behind-refused']++;
  }

  onReturned(asked: Asked, position: number): void {
    if (asked.kind === 'operation' || asked.kind === 'read') this.highest = Math.max(this.highest, position);
    if (asked.way !== 'stale') return;
    // An operation that had completed before the read started has a higher position.
    if (position < (this.highestAtStart[asked.id] ?? 0)) this.reached['stale-read-went-back']++;
    this.highestAtStart[asked.id] = undefined;
  }

  onFailed(asked: Asked): void {
    if (asked.way === 'stale') this.highestAtStart[asked.id] = undefined;
  }

  private readArrives(node: NodeView, asked: Asked, answered: boolean): void {
    const isLeading = node.role === 'leader';
    const hasCommitted = isLeading && hasCommittedInTerm(node);
    // The leader's lease had expired, so it had to confirm its leadership before it answered.
    if (asked.way === 'lease' && hasCommitted && !answered) this.reached['lease-expired-under-a-partition']++;
    if (isLeading && !hasCommitted) this.waiting[asked.id] = node;
    else if (this.waiting[asked.id] !== undefined) this.waiting[asked.id] = undefined;
  }
}

function hasCommittedInTerm({ log, commitIndex, currentTerm }: NodeView): boolean {
  const isShown = commitIndex <= log.lastIndex && commitIndex >= log.firstIndex - 1;
  return isShown && log.termAt(commitIndex) === currentTerm;
}
