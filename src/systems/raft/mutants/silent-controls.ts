/**
 * Controls that no checker may report: correct behaviour that looks wrong. The first four are normal
 * behaviour of this Raft, so they change nothing. They only check that the behaviour occurs.
 */
import { misread } from './common-bugs.ts';
import type { RaftVariant } from './raft-variant.ts';

export interface SilentControl extends RaftVariant {
  /** The `sometimes` goal that counts how often the behaviour occurred. */
  readonly shownBy: string;
}

export const silentControls: readonly SilentControl[] = [
  {
    id: 'commit-index-restarts-low',
    explanation:
      "After a crash, a node's commit index starts at its snapshot again, " +
      'although the node has applied later entries before.',
    source: 'Raft Fig. 2, volatile state: commitIndex',
    shownBy: 'commit-index-restarted-low',
  },
  {
    id: 'commit-before-own-disk',
    explanation:
      'A leader commits an entry that a majority of the nodes has on disk, although its own disk does not have it yet.',
    source: 'dissertation §10.2.1',
    shownBy: 'committed-before-the-leaders-own-disk-had-it',
  },
  {
    id: 'votes-for-strangers',
    explanation: 'A node votes for a candidate that is not a member of the configuration known to the voter.',
    source: 'dissertation §4.1',
    profile: 'membership',
    shownBy: 'vote-given-to-a-stranger',
  },
  {
    id: 'follower-log-is-longer',
    explanation: "A follower's log is longer than the leader's, until the leader overwrites the extra entries.",
    source: 'Raft §5.3, Fig. 7',
    shownBy: 'follower-log-longer-than-the-new-leaders',
  },
  {
    id: 'pessimistic-next-index',
    explanation:
      'A new leader assumes that its followers lack the last few entries, and sends entries that they already have.',
    source: 'Raft Fig. 2, volatile state on leaders: nextIndex',
    shownBy: 'next-index-below-what-a-follower-has',
    rules: { firstNextIndex: ({ firstIndex, lastIndex }) => Math.max(firstIndex, lastIndex - 3) },
  },
  {
    id: 'commits-learned-late',
    explanation: 'A follower learns the commit index only from heartbeats, not from messages that carry entries.',
    source: 'Raft Fig. 2, AppendEntries 5',
    shownBy: 'lagging-follower-caught-up',
    around: misread((event) => {
      if (event.type !== 'message' || event.message.type !== 'appendEntries' || event.message.entries.length === 0) {
        return event;
      }
      return { ...event, message: { ...event.message, leaderCommit: 0 } };
    }),
  },
];
