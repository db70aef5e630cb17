/** All goals, by area. A correct Raft can reach each of them. */
import { Ghosts } from './ghosts.ts';
import type { GoalGroup, GoalGroupClass } from './goal-group.ts';
import { ClientGoals } from './goals/client-goals.ts';
import { CrashGoals } from './goals/crash-goals.ts';
import { ElectionGoals } from './goals/election-goals.ts';
import { MembershipGoals } from './goals/membership-goals.ts';
import { ReadGoals } from './goals/read-goals.ts';
import { ReplicationGoals } from './goals/replication-goals.ts';
import { SnapshotGoals } from './goals/snapshot-goals.ts';

export const goals: readonly GoalGroupClass[] = [
  ElectionGoals,
  ReplicationGoals,
  CrashGoals,
  SnapshotGoals,
  MembershipGoals,
  ClientGoals,
  ReadGoals,
];

/** Only an instance of a group knows the names of its goals. */
const NO_GHOSTS = new Ghosts({ nowUs: 0, event: 0, cause: 0 }, () => {});
const NONE_REACHED = Object.fromEntries(goals.flatMap((Group) => Object.entries(new Group(NO_GHOSTS).reached)));

/**
 * How often a run has reached each goal, in the order of `goals`. Copying `NONE_REACHED` is faster than building an
 * object.
 */
export function allGoals(groups: readonly GoalGroup[]): GoalGroup['reached'] {
  const counts = { ...NONE_REACHED };
  for (const { reached } of groups) {
    for (const goal of Object.keys(reached)) {
      const times = reached[goal] ?? 0;
      if (times > 0) counts[goal] = times;
    }
  }
  return counts;
}
