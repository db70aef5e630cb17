/**
 * Goals of crashes: what nodes lose, what survives, and how they restart.
 */
import type { CrashDamage } from '../../kernel/disk.ts';
import type { GoalGroup } from '../goal-group.ts';
import type { NodeView } from '../views.ts';

/** A node as it was when it crashed. */
interface Crashed {
  readonly commitIndex: number;
  readonly term: number;
  readonly hasVoted: boolean;
  readonly torn: boolean;
}

export class CrashGoals implements GoalGroup {
  readonly name = 'the goals of crashes';
  readonly reached = {
    'damaged-disk-refused': 0,
    'node-restarted': 0,
    'commit-index-restarted-low': 0,
    'unsynced-records-lost-in-a-crash': 0,
    'unsynced-records-survived-a-crash': 0,
    'torn-record-recovered': 0,
    'vote-or-term-lost-in-a-crash': 0,
  };
  /** By node. */
  private readonly crashes: (Crashed | undefined)[] = [];

  onRefusedToRun(): void {
    this.reached['damaged-disk-refused']++;
  }

  onCrash({ id, commitIndex, currentTerm, votedFor }: NodeView, { kept, unsynced, torn }: CrashDamage): void {
    if (kept < unsynced) this.reached['unsynced-records-lost-in-a-crash']++;
    if (kept > 0) this.reached['unsynced-records-survived-a-crash']++;
    this.crashes[id] = { commitIndex, term: currentTerm, hasVoted: votedFor !== null, torn };
  }

  onBoot({ id, life, commitIndex, currentTerm, votedFor }: NodeView): void {
    if (life > 1) this.reached['node-restarted']++;
    const before = this.crashes[id];
    if (before === undefined) return;
    this.crashes[id] = undefined;
    if (commitIndex < before.commitIndex) this.reached['commit-index-restarted-low']++;
    if (before.torn) this.reached['torn-record-recovered']++;
    if (currentTerm < before.term || (before.hasVoted && votedFor === null)) {
      this.reached['vote-or-term-lost-in-a-crash']++;
    }
  }
}
