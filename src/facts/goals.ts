/** All goals, by area. A correct Raft can reach each of them. */
import type { GoalGroup } from './goal-group.ts';
import { clientGoals } from './goals/client-goals.ts';
import { crashGoals } from './goals/crash-goals.ts';
import { electionGoals } from './goals/election-goals.ts';
import { membershipGoals } from './goals/membership-goals.ts';
import { readGoals } from './goals/read-goals.ts';
import { replicationGoals } from './goals/replication-goals.ts';
import { snapshotGoals } from './goals/snapshot-goals.ts';

export const goals: readonly GoalGroup[] = [
  electionGoals, replicationGoals, crashGoals, snapshotGoals, membershipGoals, clientGoals, readGoals,
];

const NONE_REACHED = Object.fromEntries(goals.flatMap(({ names }) => names.map((name) => [name, 0])));

/** The counts of all goals, in their order, given those of the goals that were reached. */
export function allGoals(reached: ReadonlyMap<string, { readonly times: number }>): { readonly [goal: string]: number } {
  const counts = { ...NONE_REACHED };
  for (const [goal, { times }] of reached) counts[goal] = times;
  return counts;
}
