/**
 * State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other
 * server will ever apply a different log entry for the same index" (Raft Fig. 3). Because the state machine
 * is deterministic, all nodes also have the same state after that index. This includes nodes that apply their
 * log again after a restart.
 *
 * A snapshot stands for the committed log up to its index. So its term, its configuration and its state,
 * including sessions, must be those of that index (§7).
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import { isSameConfiguration } from '../quorum.ts';
import type { ConfigurationView, NodeView, SnapshotView } from '../views.ts';

const SNAPSHOT_SOURCE = 'Raft §7, Fig. 13';

export function stateMachineSafety({ ghosts, report }: CheckContext): Checker {
  /**
   * Snapshots up to an index for which no `onApply` has come yet. The node applies that index in the same
   * step, but effects are told after the step. The state is compared then.
   */
  const early = new Map<number, { readonly node: NodeView; readonly snapshot: SnapshotView }>();

  const checker: Checker = {
    name: 'state-machine-safety',
    class: 'outcome',

    onApply(node, index, commandHash, stateHash) {
      const waiting = early.size === 0 ? undefined : early.get(index);
      if (waiting !== undefined) {
        early.delete(index);
        judgeState(waiting.node, waiting.snapshot, 'takeSnapshot');
      }
      const first = ghosts.applied(index);
      if (first === undefined || (first.commandHash === commandHash && first.stateHash === stateHash)) return;
      const [clause, what] = first.commandHash === commandHash
        ? ['states-differ', 'the same entry that had been applied there before, but reached a different state']
        : ['entries-differ', 'a different entry than the one that had been applied there before'];
      report({
        checker,
        clause,
        kinds: ['apply'],
        message: `Node ${node.id} applied at index ${index} ${what}.`,
        source: 'Raft Fig. 3, State Machine Safety',
        node: node.id,
        involves: known(first.event),
      });
    },

    onBoot(node) {
      if (node.snapshot !== null) judge(node, node.snapshot, 'boot', 'started with');
    },
    onSnapshotTaken(node, snapshot) {
      judge(node, snapshot, 'takeSnapshot', 'took');
    },
    onSnapshotInstalled(node, snapshot) {
      judge(node, snapshot, 'installSnapshot', 'installed');
    },
  };

  function judge(node: NodeView, snapshot: SnapshotView, kind: string, did: string): void {
    const { index, term } = snapshot;
    const start = `Node ${node.id} ${did} a snapshot up to index ${index}`;
    const committed = ghosts.committed(index);
    if (committed === undefined) {
      tell(node, 'snapshot-of-uncommitted', kind, `${start}, but that index was never committed.`);
    } else if (committed.term !== term) {
      tell(node, 'snapshot-of-another-log', kind,
        `${start} whose last entry is of term ${term}, but the committed entry at that index is of term ${committed.term}.`,
        committed.event);
    } else if (!isSamePlaced(snapshot.configuration, ghosts.configurationAt(index))) {
      tell(node, 'snapshot-configuration-differs', kind,
        `${start}, but its configuration is not the newest one that was committed up to there.`);
    } else if (ghosts.applied(index) === undefined) {
      early.set(index, { node, snapshot });
    } else {
      judgeState(node, snapshot, kind);
    }
  }

  function judgeState(node: NodeView, { index, stateHash }: SnapshotView, kind: string): void {
    if (ghosts.applied(index)?.stateHash === stateHash) return;
    tell(node, 'snapshot-state-differs', kind,
      `Node ${node.id} has a snapshot up to index ${index}, but its state differs from the one that the log leads to.`,
      ghosts.applied(index)?.event);
  }

  function tell(node: NodeView, clause: string, kind: string, message: string, against?: number): void {
    report({ checker, clause, kinds: [kind], message, source: SNAPSHOT_SOURCE, node: node.id, involves: known(against) });
  }
  return checker;
}

function isSamePlaced(one: ConfigurationView, other: ConfigurationView | undefined): boolean {
  return other !== undefined && one.index === other.index && isSameConfiguration(one, other);
}
