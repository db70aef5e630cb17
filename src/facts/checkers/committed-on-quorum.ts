/**
 * Checks that committed entries can't be lost. If a majority of the voters lacked them on disk, these voters
 * could elect a leader without them. In a joint configuration, this takes a majority of both the old and the
 * new voters.
 *
 * Each node is judged by its own configuration and commit index: when it starts, commits or changes its
 * configuration, and when any disk durably removes entries. The disk of a node that is down counts with its
 * last contents. A node that refused to start with its disk can't vote, so it does not count among those that
 * lack entries.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class CommittedOnQuorum implements Checker {
  readonly name = 'committed-on-quorum';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** By node: whether it has refused to start with its disk. */
  private readonly isRefused: (boolean | undefined)[] = [];
  /** What last passed the check. Until a disk loses something, lower indexes need no check. */
  private sound: { readonly configuration: NodeView['configuration']; readonly index: number } | null = null;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onBoot(node: NodeView): void {
    this.isRefused[node.id] = false;
    this.sound = null;
    this.judge(node, 'boot');
  }

  onRefusedToRun(id: NodeId): void {
    this.isRefused[id] = true;
    this.sound = null;
  }

  onCommit(node: NodeView): void {
    if (!this.isKnownSound(node)) this.judge(node, 'commit');
  }

  onConfiguration(node: NodeView): void {
    this.judge(node, 'configuration');
  }

  onDurableCut(_id: NodeId, fromIndex: number): void {
    this.sound = null;
    for (const node of this.context.ghosts.nodes) if (node.commitIndex >= fromIndex) this.judge(node, 'cut');
  }

  /** A follower usually commits what its leader has committed before, with the same configuration. */
  private isKnownSound({ commitIndex, configuration }: NodeView): boolean {
    const { sound } = this;
    return (
      sound !== null &&
      commitIndex <= sound.index &&
      isSame(configuration, sound.configuration) &&
      configuration.index >= (this.context.ghosts.configuration?.index ?? 0)
    );
  }

  private judge({ id, commitIndex, configuration: own }: NodeView, kind: string): void {
    const { ghosts, report } = this.context;
    const index = Math.min(commitIndex, ghosts.committedIndex);
    if (index === 0) return;
    // Some systems use a configuration only when they apply it, which can be after the commit.
    const committed = ghosts.configurationAt(index);
    const configuration = committed !== undefined && committed.index > own.index ? committed : own;
    if (this.sound !== null && index <= this.sound.index && isSame(configuration, this.sound.configuration)) return;
    const { voters, oldVoters } = configuration;
    const lacking = this.countLacking(voters, index);
    if (
      lacking * 2 <= voters.length ||
      (oldVoters !== null && this.countLacking(oldVoters, index) * 2 <= oldVoters.length)
    ) {
      this.sound = { configuration, index };
      return;
    }
    report({
      checker: this,
      clause: 'quorum-without-committed',
      kinds: [kind],
      message:
        `Node ${id} knows that the log is committed up to index ${index}, but ${lacking} of the ${voters.length} ` +
        'voters have not stored the log up to that index. They could elect a leader that lacks committed entries.',
      source: "Raft §5.4.3; etcd's specification, CommittedIsDurable",
      node: id,
    });
  }

  private countLacking(voters: readonly NodeId[], index: number): number {
    let count = 0;
    for (const voter of voters) if (this.lacks(voter, index) && this.isRefused[voter] !== true) count++;
    return count;
  }

  private lacks(voter: NodeId, index: number): boolean {
    const { ghosts } = this.context;
    const journal = ghosts.node(voter)?.journal;
    if (journal === undefined) return false;
    // A pending record removes the entry, so the journal no longer shows it, but the disk still has it. The
    // voter counts as having the entry if it has ever had the committed one on disk.
    if (journal.pendingCut <= index) return !this.hasEverHeld(voter, index);
    const { log } = journal;
    if (!ghosts.isIn(log, index)) return true;
    const base = log.firstIndex - 1;
    if (journal.positionOf(Math.max(index, base)) <= journal.durableLength) return false;
    // A snapshot has replaced the entry in the journal, but the snapshot is not durable yet. Until then the
    // disk still has the entry itself, if it ever had it.
    return index >= base || !ghosts.hasHeld(voter, index, ghosts.committed(index)?.prefixHash ?? 0);
  }

  private hasEverHeld(voter: NodeId, index: number): boolean {
    const { ghosts } = this.context;
    const committed = ghosts.committed(index);
    return committed === undefined || ghosts.hasHeld(voter, index, committed.prefixHash);
  }
}

/** Whether both have the same voters. Their index in the log does not matter. */
function isSame(one: NodeView['configuration'], other: NodeView['configuration']): boolean {
  return one === other || (one.voters === other.voters && one.oldVoters === other.oldVoters);
}
