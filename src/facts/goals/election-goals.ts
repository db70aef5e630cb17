/**
 * Goals of elections: candidates, winners, and leaders that step down.
 */
import type { NodeId } from '../../protocol.ts';
import { isRemoved } from '../checkers/role-changes.ts';
import type { Ghosts } from '../ghosts.ts';
import type { GoalGroup } from '../goal-group.ts';
import { isVoter } from '../quorum.ts';
import type { NodeView, RoleChange } from '../views.ts';

export class ElectionGoals implements GoalGroup {
  readonly name = 'the goals of elections';
  readonly reached = {
    'leader-elected': 0,
    'two-leaders-at-once-in-different-terms': 0,
    'leader-of-an-old-term-crowned-late': 0,
    'split-vote': 0,
    'candidate-followed-the-winner-of-its-term': 0,
    'leader-stepped-down-without-a-quorum': 0,
    'pre-vote-refused': 0,
    'vote-request-ignored-while-a-leader-was-heard': 0,
    'leader-elected-with-uncommitted-older-entries': 0,
    'follower-log-longer-than-the-new-leaders': 0,
    'vote-given-to-a-stranger': 0,
    'leader-deposed-with-uncommitted-entries': 0,
  };
  private readonly ghosts: Ghosts;
  /** How many nodes stood for election in each term. */
  private readonly candidates: (number | undefined)[] = [];

  constructor(ghosts: Ghosts) {
    this.ghosts = ghosts;
  }

  onRole(node: NodeView, change: RoleChange): void {
    const { role, currentTerm, leader } = node;
    const { from, fromTerm } = change;
    const isSameTerm = currentTerm === fromTerm;
    if (role === 'candidate' && this.isAfterSplitVote(node, change)) this.reached['split-vote']++;
    if (from === 'candidate' && role === 'follower' && isSameTerm && leader !== null) {
      this.reached['candidate-followed-the-winner-of-its-term']++;
    }
    if (from !== 'leader') return;
    if (isSameTerm && !isRemoved(node)) this.reached['leader-stepped-down-without-a-quorum']++;
    if (role === 'follower' && endsUncommitted(this.ghosts, node)) {
      this.reached['leader-deposed-with-uncommitted-entries']++;
    }
  }

  onLeader(leader: NodeView): void {
    const {
      currentTerm,
      log: { lastIndex },
    } = leader;
    this.reached['leader-elected']++;
    if (this.ghosts.leaders.some((other) => other.currentTerm !== currentTerm)) {
      this.reached['two-leaders-at-once-in-different-terms']++;
    }
    if (currentTerm < this.ghosts.highestTermLed) this.reached['leader-of-an-old-term-crowned-late']++;
    if (endsUncommitted(this.ghosts, leader)) this.reached['leader-elected-with-uncommitted-older-entries']++;
    if (this.ghosts.nodes.some(({ up, log }) => up && log.lastIndex > lastIndex)) {
      this.reached['follower-log-longer-than-the-new-leaders']++;
    }
  }

  onPreVoteRefused(): void {
    this.reached['pre-vote-refused']++;
  }

  onVoteRequestIgnored({ leader }: NodeView): void {
    if (leader !== null) this.reached['vote-request-ignored-while-a-leader-was-heard']++;
  }

  /**
   * The candidate is not a voter in the voter's own configuration. The voter may lack the newest configuration,
   * so it votes anyway (dissertation §4.1).
   */
  onGrantLeft({ configuration }: NodeView, _term: number, candidate: NodeId): void {
    if (!isVoter(configuration, candidate)) this.reached['vote-given-to-a-stranger']++;
  }

  /** Several candidates stood in the previous term, and none of them won. */
  private isAfterSplitVote({ currentTerm }: NodeView, { from, fromTerm }: RoleChange): boolean {
    const { candidates, ghosts } = this;
    candidates[currentTerm] = (candidates[currentTerm] ?? 0) + 1;
    if (from !== 'candidate' || ghosts.leaderOf(fromTerm) !== undefined || (candidates[fromTerm] ?? 0) < 2) {
      return false;
    }
    candidates[fromTerm] = 0;
    return true;
  }
}

function endsUncommitted(ghosts: Ghosts, { log }: NodeView): boolean {
  const { lastIndex } = log;
  return lastIndex > 0 && ghosts.committed(lastIndex)?.prefixHash !== log.prefixHashAt(lastIndex);
}
