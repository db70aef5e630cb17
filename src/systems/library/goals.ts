/**
 * Which goals a library can reach. Campaigns report goals that were never reached, so impossible ones would mislead.
 */
import type { LibraryFeature, RaftLibrary } from './library.ts';
import { hasMembership } from './settings.ts';

const OF_MEMBERSHIP: ReadonlySet<string> = new Set([
  'configuration-committed',
  'configuration-rolled-back',
  'leader-removed-while-it-led',
  'learner-promoted',
  'node-added-caught-up-by-snapshot',
  'removed-node-stood-for-election',
  'vote-given-to-a-stranger',
]);

const OF_JOINT_CHANGES: ReadonlySet<string> = new Set([
  'joint-configuration-committed',
  'joint-configuration-survived-a-leader-change',
]);

const NEEDS: { readonly [feature in LibraryFeature]?: readonly string[] } = {
  reads: ['follower-read-served', 'follower-read-without-a-read-index', 'read-by-read-index'],
  snapshots: [
    'restarted-from-a-snapshot',
    'snapshot-installed',
    'snapshot-kept-a-suffix',
    'snapshot-met-a-conflicting-suffix',
    'snapshot-taken',
  ],
  transfer: ['transfer-succeeded', 'transfer-timed-out', 'transfer-while-writes-came'],
  leases: ['read-by-lease', 'lease-expired-under-a-partition'],
};

/**
 * They need the log to show configurations, sessions, stale reads, snapshots in chunks, or what a leader knows about
 * its followers.
 */
const IMPOSSIBLE: ReadonlySet<string> = new Set([
  'change-refused-before-a-commit-of-this-term',
  'change-refused-while-another-was-under-way',
  'learner-not-caught-up',
  'repetition-applied-without-effect',
  'retry-hit-the-session-cache',
  'retry-hit-the-session-cache-after-a-snapshot',
  'session-expired',
  'session-opened',
  'stale-read-behind-refused',
  'stale-read-served-by-a-follower',
  'stale-read-went-back',
  'crash-between-snapshot-and-trim',
  'snapshot-chunk-repeated-or-late',
  'snapshot-transfer-restarted',
  'snapshot-transfer-resumed',
  'lagging-follower-caught-up',
  'next-index-below-what-a-follower-has',
  'read-failed-with-its-leader',
  'read-waited-for-the-no-op',
]);

export function canReach(
  goal: string,
  { features = [], fixed = {} }: Pick<RaftLibrary, 'features' | 'fixed'>,
): boolean {
  if (goal === 'pre-vote-refused' && fixed.preVote === false) return false;
  if (goal === 'leader-stepped-down-without-a-quorum' && fixed.checkQuorum === false) return false;
  if (OF_MEMBERSHIP.has(goal)) return hasMembership(features);
  if (OF_JOINT_CHANGES.has(goal)) return features.includes('joint-changes');
  const needed = Object.entries(NEEDS)
    .filter(([, goals]) => goals.includes(goal))
    .map(([feature]) => feature);
  return !IMPOSSIBLE.has(goal) && needed.every((feature) => features.some((each) => each === feature));
}
