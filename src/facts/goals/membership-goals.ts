/**
 * Goals of membership changes and leadership transfers (dissertation ch. 4, §3.10).
 */
import { isRemoved } from '../checkers/role-changes.ts';
import type { Ghosts } from '../ghosts.ts';
import type { GoalGroup } from '../goal-group.ts';
import { isMember, isVoter } from '../quorum.ts';
import type { Asked, ConfigurationView, NodeView, RoleChange } from '../views.ts';

export class MembershipGoals implements GoalGroup {
  readonly name = 'the goals of membership changes';
  readonly reached = {
    'configuration-committed': 0,
    'joint-configuration-committed': 0,
    'learner-promoted': 0,
    'configuration-rolled-back': 0,
    'leader-removed-while-it-led': 0,
    'joint-configuration-survived-a-leader-change': 0,
    'node-added-caught-up-by-snapshot': 0,
    'removed-node-stood-for-election': 0,
    'learner-not-caught-up': 0,
    'change-refused-while-another-was-under-way': 0,
    'change-refused-before-a-commit-of-this-term': 0,
    'transfer-succeeded': 0,
    'transfer-timed-out': 0,
    'transfer-while-writes-came': 0,
    'node-retired': 0,
  };
  private readonly ghosts: Ghosts;
  /** By node: the life in which it last got a configuration. */
  private readonly lives: (number | undefined)[] = [];

  constructor(ghosts: Ghosts) {
    this.ghosts = ghosts;
  }

  onConfigurationCommitted({ voters, oldVoters }: ConfigurationView, { learners }: ConfigurationView): void {
    this.reached['configuration-committed']++;
    if (oldVoters !== null) this.reached['joint-configuration-committed']++;
    if (learners.some((learner) => voters.includes(learner))) this.reached['learner-promoted']++;
  }

  /** A running node removed the newest configuration from its log, and uses the previous one again. */
  onConfiguration({ id, life, configuration }: NodeView, previous: ConfigurationView): void {
    const isSameLife = this.lives[id] === life;
    this.lives[id] = life;
    if (isSameLife && configuration.index < previous.index) this.reached['configuration-rolled-back']++;
  }

  /** A leader completes a joint configuration that a leader of an earlier term has started. */
  onConfigurationEntry(
    { role, log, currentTerm }: NodeView,
    _entry: ConfigurationView,
    _prefixHash: number,
    previous: ConfigurationView,
  ): void {
    if (role !== 'leader' || previous.oldVoters === null || previous.index < log.firstIndex - 1) return;
    if (log.termAt(previous.index) < currentTerm) this.reached['joint-configuration-survived-a-leader-change']++;
  }

  /** The node was not in the initial configuration, and its log was empty. */
  onSnapshotInstalled({ id, log }: NodeView): void {
    const [initial] = this.ghosts.configurations;
    if (log.lastIndex === 0 && initial !== undefined && !isMember(initial, id)) {
      this.reached['node-added-caught-up-by-snapshot']++;
    }
  }

  onRole(node: NodeView, { from, fromTerm }: RoleChange): void {
    const { id, role, currentTerm } = node;
    if (from === 'leader' && currentTerm === fromTerm && isRemoved(node)) this.reached['leader-removed-while-it-led']++;
    const { configuration, configurations } = this.ghosts;
    if (role !== 'candidate' || configuration === undefined || isVoter(configuration, id)) return;
    if (configurations.some((each) => isVoter(each, id))) this.reached['removed-node-stood-for-election']++;
  }

  onRefused(_node: NodeView, reason: string, { kind }: Asked): void {
    if (reason === 'not-caught-up') this.reached['learner-not-caught-up']++;
    if (reason === 'change-in-progress') this.reached['change-refused-while-another-was-under-way']++;
    if (reason === 'no-entry-of-this-term-committed') this.reached['change-refused-before-a-commit-of-this-term']++;
    if (reason === 'transfer-timed-out') this.reached['transfer-timed-out']++;
    if (reason === 'transfer-in-progress' && kind === 'operation') this.reached['transfer-while-writes-came']++;
  }

  onAcknowledged(_node: NodeView, _position: number, _isOwn: boolean, { kind }: Asked): void {
    if (kind === 'transfer') this.reached['transfer-succeeded']++;
  }

  onRetired(): void {
    this.reached['node-retired']++;
  }
}
