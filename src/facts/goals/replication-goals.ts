/**
 * Goals of replication and commitment: logs that diverge and become equal again.
 */
import type { NodeId } from '../../protocol.ts';
import { goalGroup } from '../goal-group.ts';
import { isQuorum } from '../quorum.ts';

/** A follower lags if it is at least this many entries behind. */
const LONG_WAY = 8;

export const replicationGoals = goalGroup([
  'suffix-truncated', 'durable-entry-overwritten', 'uncommitted-majority-entry-overwritten',
  'older-term-entry-committed-indirectly', 'committed-before-the-leaders-own-disk-had-it', 'lagging-follower-caught-up',
  'next-index-below-what-a-follower-has', 'message-duplicated',
], (reached, ghosts) => {
  /** The leader that a follower lags behind, and its term, by follower. */
  const lagging = new Map<NodeId, { readonly leader: NodeId; readonly term: number }>();
  return {
    onTruncate({ log, configuration }, fromIndex) {
      reached('suffix-truncated');
      const holders = ghosts.holders(fromIndex, log.prefixHashAt(fromIndex));
      if (holders.length > 0) reached('durable-entry-overwritten');
      if (isQuorum(configuration, holders)) reached('uncommitted-majority-entry-overwritten');
    },
    onCommit({ id, role, commitIndex, log, currentTerm }, previous) {
      if (role !== 'leader') return;
      if (log.termAt(previous + 1) < currentTerm) reached('older-term-entry-committed-indirectly');
      if (!ghosts.isHolder(id, commitIndex, log.prefixHashAt(commitIndex))) reached('committed-before-the-leaders-own-disk-had-it');
    },
    onProgress({ id, log, currentTerm }, follower, _previous, matchIndex, nextIndex) {
      const { firstIndex, lastIndex } = log;
      // A new leader does not know the follower's log yet, and its `nextIndex` is lower than necessary.
      if (matchIndex === 0 && nextIndex >= firstIndex && nextIndex <= lastIndex
        && ghosts.isHolder(follower, nextIndex, log.prefixHashAt(nextIndex))) {
        reached('next-index-below-what-a-follower-has');
      }
      if (lastIndex - matchIndex >= LONG_WAY) {
        lagging.set(follower, { leader: id, term: currentTerm });
      } else if (lastIndex === matchIndex && lagging.size > 0) {
        const lag = lagging.get(follower);
        if (lag?.leader !== id || lag.term !== currentTerm) return;
        lagging.delete(follower);
        reached('lagging-follower-caught-up');
      }
    },
    onDuplicated: () => reached('message-duplicated'),
  };
});
