/**
 * Checks that leaders commit only what they may. A leader may commit up to an entry of its own term (Raft
 * §5.4.2) if a majority of the voters has had that entry and all earlier ones on disk (§5.3). While its
 * configuration is joint, a majority of the old voters is needed too (§6).
 *
 * It is enough that a voter had the entries at some time in the past, because acknowledgements can arrive
 * late. The leader's own disk need not be part of the majority (dissertation §10.2.1). The commit index of a
 * follower is not checked here, because it comes from the leader.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { ConfigurationView, NodeView } from '../views.ts';

export class CommitIsJustified implements Checker {
  readonly name = 'commit-is-justified';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onCommit(node: NodeView, _previous: number, asLeader: boolean): void {
    if (asLeader && node.commitIndex <= node.log.lastIndex) this.judgeCommit(node);
  }

  /**
   * A leader that appends a configuration assumes that the previous one is committed. This checks that a
   * quorum of the previous configuration has had it on disk.
   */
  onConfigurationEntry(
    node: NodeView,
    _entry: ConfigurationView,
    _prefixHash: number,
    previous: ConfigurationView,
  ): void {
    if (node.role !== 'leader' || previous.index < node.log.firstIndex || previous.index > node.commitIndex) return;
    this.judge(
      node,
      previous,
      previous.index,
      'configuration',
      'assumed that the configuration was committed at index',
    );
  }

  private judgeCommit(node: NodeView): void {
    const { id, commitIndex, currentTerm, log } = node;
    const term = log.termAt(commitIndex);
    if (term !== currentTerm) {
      this.context.report({
        checker: this,
        clause: 'entry-of-older-term',
        kinds: ['commit'],
        message:
          `Node ${id}, the leader of term ${currentTerm}, advanced its commit index to ${commitIndex}, ` +
          `an entry of term ${term}. A leader may commit only entries of its own term by counting replicas.`,
        source: 'Raft §5.4.2, Fig. 8',
        node: id,
      });
      return;
    }
    // If the step also replaced the configuration, a majority in either of the two is enough.
    if (node.replaced !== null && this.lackingVoters(node, node.replaced, commitIndex) === null) return;
    this.judge(node, node.configuration, commitIndex, 'commit', 'advanced its commit index to');
  }

  private judge(node: NodeView, configuration: ConfigurationView, index: number, kind: string, did: string): void {
    const { id, currentTerm, log } = node;
    const voters = this.lackingVoters(node, configuration, index);
    if (voters === null) return;
    const held = this.context.ghosts.countHeld(voters, index, log.prefixHashAt(index));
    this.context.report({
      checker: this,
      clause: configuration.oldVoters === null ? 'not-on-a-quorum' : 'not-on-both-quorums',
      kinds: [kind],
      message:
        `Node ${id}, the leader of term ${currentTerm}, ${did} ${index}, ` +
        `but only ${held} of ${voters.length} voters have ever had that entry, and all entries before it, on disk.`,
      source: configuration.oldVoters === null ? 'Raft §5.3, §5.4.2' : 'Raft §6',
      node: id,
    });
  }

  /** Returns a set of voters in which no majority has ever had the log up to `index`, or null if there is none. */
  private lackingVoters({ log }: NodeView, configuration: ConfigurationView, index: number): readonly NodeId[] | null {
    const prefixHash = log.prefixHashAt(index);
    const { ghosts } = this.context;
    const { voters, oldVoters } = configuration;
    if (ghosts.countHeld(voters, index, prefixHash) * 2 <= voters.length) return voters;
    return oldVoters !== null && ghosts.countHeld(oldVoters, index, prefixHash) * 2 <= oldVoters.length
      ? oldVoters
      : null;
  }
}
