/**
 * `sometimes` goals: rare situations that a campaign should reach, because some bugs show only there. Each run
 * counts how often it reached each goal. The campaign reports goals that no run has reached.
 */
import type { Facts } from './facts.ts';
import type { Ghosts } from './ghosts.ts';

/** Related goals, which one listener recognises. Like a checker, it has one method for each fact that it needs. */
export interface GoalGroup extends Partial<Facts> {
  /** For the message that reports an error in this group. */
  readonly name: string;
  /** How often the run has reached each goal. The names are in kebab-case. */
  readonly reached: { readonly [goal: string]: number };
}

export type GoalGroupClass = new (ghosts: Ghosts) => GoalGroup;
