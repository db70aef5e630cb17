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
import type { JournalView, NodeView } from '../views.ts';

export function committedOnQuorum({ ghosts, report }: CheckContext): Checker {
  /** All nodes that have started. */
  const nodes = new Set<NodeView>();
  /** Their journals, by the ID of the node. */
  const journals: (JournalView | undefined)[] = [];
  const refused = new Set<NodeId>();
  /** What last passed the check. Until a disk loses something, lower indexes need no check. */
  let sound: { readonly configuration: NodeView['configuration']; readonly index: number } | null = null;

  const checker: Checker = {
    name: 'committed-on-quorum',
    class: 'outcome',

    onBoot(node) {
      nodes.add(node);
      journals[node.id] = node.journal;
      refused.delete(node.id);
      sound = null;
      judge(node, 'boot');
    },
    onRefusedToRun(id) {
      refused.add(id);
      sound = null;
    },
    onCommit(node) {
      judge(node, 'commit');
    },
    onConfiguration(node) {
      judge(node, 'configuration');
    },
    onDurableCut(_id, fromIndex) {
      sound = null;
      for (const node of nodes) if (node.commitIndex >= fromIndex) judge(node, 'cut');
    },
  };

  function judge({ id, commitIndex, configuration: own }: NodeView, kind: string): void {
    const index = Math.min(commitIndex, ghosts.committedIndex);
    if (index === 0) return;
    // Some systems use a configuration only when they apply it, which can be after the commit.
    const committed = ghosts.configurationAt(index);
    const configuration = committed !== undefined && committed.index > own.index ? committed : own;
    if (sound !== null && index <= sound.index && isSame(configuration, sound.configuration)) return;
    const { voters, oldVoters } = configuration;
    const lacking = countLacking(voters, index);
    if (lacking * 2 <= voters.length
      || (oldVoters !== null && countLacking(oldVoters, index) * 2 <= oldVoters.length)) {
      sound = { configuration, index };
      return;
    }
    report({
      checker,
      clause: 'quorum-without-committed',
      kinds: [kind],
      message: `Node ${id} knows that the log is committed up to index ${index}, but ${lacking} of the ${voters.length} voters have not stored the log up to that index. They could elect a leader that lacks committed entries.`,
      source: 'Raft §5.4.3; etcd\'s specification, CommittedIsDurable',
      node: id,
    });
  }

  function countLacking(voters: readonly NodeId[], index: number): number {
    let count = 0;
    for (const voter of voters) if (lacks(voter, index) && !refused.has(voter)) count++;
    return count;
  }

  function lacks(voter: NodeId, index: number): boolean {
    const journal = journals[voter];
    if (journal === undefined) return false;
    // A pending record removes the entry, so the journal no longer shows it, but the disk still has it. The
    // voter counts as having the entry if it has ever had the committed one on disk.
    if (journal.pendingCut <= index) return !hasEverHeld(voter, index);
    const { log } = journal;
    if (!ghosts.isIn(log, index)) return true;
    const base = log.firstIndex - 1;
    if (journal.positionOf(Math.max(index, base)) <= journal.durableLength) return false;
    // A snapshot has replaced the entry in the journal, but the snapshot is not durable yet. Until then the
    // disk still has the entry itself, if it ever had it.
    return index >= base || !ghosts.hasHeld(voter, index, ghosts.committed(index)?.prefixHash ?? 0);
  }

  function hasEverHeld(voter: NodeId, index: number): boolean {
    const committed = ghosts.committed(index);
    return committed === undefined || ghosts.hasHeld(voter, index, committed.prefixHash);
  }
  return checker;
}

/** Whether both have the same voters. Their index in the log does not matter. */
function isSame(one: NodeView['configuration'], other: NodeView['configuration']): boolean {
  return one === other || (one.voters === other.voters && one.oldVoters === other.oldVoters);
}
