/**
 * Goals of replication and commitment: logs that diverge and become equal again.
 */
import type { NodeId } from '../../protocol.ts';
import type { Ghosts } from '../ghosts.ts';
import type { GoalGroup } from '../goal-group.ts';
import { isQuorum } from '../quorum.ts';
import type { LogView, NodeView } from '../views.ts';

/** A follower lags if it is at least this many entries behind. */
const LONG_WAY = 8;

export class ReplicationGoals implements GoalGroup {
  readonly name = 'the goals of replication';
  readonly reached = {
    'suffix-truncated': 0,
    'durable-entry-overwritten': 0,
    'uncommitted-majority-entry-overwritten': 0,
    'older-term-entry-committed-indirectly': 0,
    'committed-before-the-leaders-own-disk-had-it': 0,
    'lagging-follower-caught-up': 0,
    'next-index-below-what-a-follower-has': 0,
    'message-duplicated': 0,
  };
  private readonly ghosts: Ghosts;
  /** By follower: the leader that it lags behind, and that leader's term. */
  private readonly lagging: ({ readonly leader: NodeId; readonly term: number } | undefined)[] = [];

  constructor(ghosts: Ghosts) {
    this.ghosts = ghosts;
  }

  onTruncate({ log, configuration }: NodeView, fromIndex: number): void {
    this.reached['suffix-truncated']++;
    const holders = this.ghosts.holders(fromIndex, log.prefixHashAt(fromIndex));
    if (holders.length > 0) this.reached['durable-entry-overwritten']++;
    if (isQuorum(configuration, holders)) this.reached['uncommitted-majority-entry-overwritten']++;
  }

  onCommit(node: NodeView, previous: number): void {
    if (node.role === 'leader') this.leaderCommits(node, previous);
  }

  onProgress(
    { id, log, currentTerm }: NodeView,
    follower: NodeId,
    _previous: number,
    matchIndex: number,
    nextIndex: number,
  ): void {
    // A new leader does not know the follower's log yet, so its `nextIndex` may be lower than necessary.
    if (matchIndex === 0 && this.hasEntry(follower, log, nextIndex)) {
      this.reached['next-index-below-what-a-follower-has']++;
    }
    const lag = this.lagging[follower];
    const isLagging = lag !== undefined && lag.leader === id && lag.term === currentTerm;
    if (log.lastIndex - matchIndex >= LONG_WAY) {
      if (!isLagging) this.lagging[follower] = { leader: id, term: currentTerm };
    } else if (isLagging && log.lastIndex === matchIndex) {
      this.lagging[follower] = undefined;
      this.reached['lagging-follower-caught-up']++;
    }
  }

  onDuplicated(): void {
    this.reached['message-duplicated']++;
  }

  /** Whether the follower has ever had the leader's log up to `index` on disk. */
  private hasEntry(follower: NodeId, log: LogView, index: number): boolean {
    return (
      index >= log.firstIndex &&
      index <= log.lastIndex &&
      this.ghosts.isHolder(follower, index, log.prefixHashAt(index))
    );
  }

  private leaderCommits({ id, commitIndex, log, currentTerm }: NodeView, previous: number): void {
    if (log.termAt(previous + 1) < currentTerm) this.reached['older-term-entry-committed-indirectly']++;
    if (!this.ghosts.isHolder(id, commitIndex, log.prefixHashAt(commitIndex))) {
      this.reached['committed-before-the-leaders-own-disk-had-it']++;
    }
  }
}
