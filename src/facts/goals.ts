/** All goals, by area. A correct Raft can reach each of them. */
import type { GoalGroupClass } from './goal-group.ts';
import { ClientGoals } from './goals/client-goals.ts';
import { CrashGoals } from './goals/crash-goals.ts';
import { ElectionGoals } from './goals/election-goals.ts';
import { MembershipGoals } from './goals/membership-goals.ts';
import { ReadGoals } from './goals/read-goals.ts';
import { ReplicationGoals } from './goals/replication-goals.ts';
import { SnapshotGoals } from './goals/snapshot-goals.ts';

export const goals: readonly GoalGroupClass[] = [
  ElectionGoals, ReplicationGoals, CrashGoals, SnapshotGoals, MembershipGoals, ClientGoals, ReadGoals,
];
