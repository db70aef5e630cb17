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

export class StateMachineSafety implements Checker {
  readonly name = 'state-machine-safety';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /**
   * Snapshots up to an index for which no `onApply` has come yet. The node applies that index in the same
   * step, but effects are told after the step. The state is compared then.
   */
  private readonly early = new Map<number, { readonly node: NodeView; readonly snapshot: SnapshotView }>();

  constructor(context: CheckContext) {
    this.context = context;
  }

  onApply(node: NodeView, index: number, commandHash: number, stateHash: number): void {
    if (this.early.size > 0) this.judgeEarly(index);
    const first = this.context.ghosts.applied(index);
    if (first !== undefined && (first.commandHash !== commandHash || first.stateHash !== stateHash)) {
      this.reportApplied(node, index, first.commandHash === commandHash, first.event);
    }
  }

  onBoot(node: NodeView): void {
    if (node.snapshot !== null) this.judge(node, node.snapshot, 'boot', 'started with');
  }

  onSnapshotTaken(node: NodeView, snapshot: SnapshotView): void {
    this.judge(node, snapshot, 'takeSnapshot', 'took');
  }

  onSnapshotInstalled(node: NodeView, snapshot: SnapshotView): void {
    this.judge(node, snapshot, 'installSnapshot', 'installed');
  }

  private reportApplied(node: NodeView, index: number, isSameEntry: boolean, firstEvent: number): void {
    const [clause, what] = isSameEntry
      ? ['states-differ', 'the same entry that had been applied there before, but reached a different state']
      : ['entries-differ', 'a different entry than the one that had been applied there before'];
    this.context.report({
      checker: this,
      clause,
      kinds: ['apply'],
      message: `Node ${node.id} applied at index ${index} ${what}.`,
      source: 'Raft Fig. 3, State Machine Safety',
      node: node.id,
      involves: known(firstEvent),
    });
  }

  private judgeEarly(index: number): void {
    const waiting = this.early.get(index);
    if (waiting === undefined) return;
    this.early.delete(index);
    this.judgeState(waiting.node, waiting.snapshot, 'takeSnapshot');
  }

  private judge(node: NodeView, snapshot: SnapshotView, kind: string, did: string): void {
    const { ghosts } = this.context;
    const { index, term } = snapshot;
    const start = (): string => `Node ${node.id} ${did} a snapshot up to index ${index}`;
    const committed = ghosts.committed(index);
    if (committed === undefined) {
      this.reportViolation(node, 'snapshot-of-uncommitted', kind, `${start()}, but that index was never committed.`);
    } else if (committed.term !== term) {
      this.reportViolation(
        node,
        'snapshot-of-another-log',
        kind,
        `${start()} whose last entry is of term ${term}, ` +
          `but the committed entry at that index is of term ${committed.term}.`,
        committed.event,
      );
    } else if (!isSamePlaced(snapshot.configuration, ghosts.configurationAt(index))) {
      this.reportViolation(
        node,
        'snapshot-configuration-differs',
        kind,
        `${start()}, but its configuration is not the newest one that was committed up to there.`,
      );
    } else if (ghosts.applied(index) === undefined) {
      this.early.set(index, { node, snapshot });
    } else {
      this.judgeState(node, snapshot, kind);
    }
  }

  private judgeState(node: NodeView, { index, stateHash }: SnapshotView, kind: string): void {
    const { ghosts } = this.context;
    if (ghosts.applied(index)?.stateHash === stateHash) return;
    this.reportViolation(
      node,
      'snapshot-state-differs',
      kind,
      `Node ${node.id} has a snapshot up to index ${index}, but its state differs from the one that the log leads to.`,
      ghosts.applied(index)?.event,
    );
  }

  private reportViolation(node: NodeView, clause: string, kind: string, message: string, against?: number): void {
    this.context.report({
      checker: this,
      clause,
      kinds: [kind],
      message,
      source: SNAPSHOT_SOURCE,
      node: node.id,
      involves: known(against),
    });
  }
}

function isSamePlaced(one: ConfigurationView, other: ConfigurationView | undefined): boolean {
  return other !== undefined && one.index === other.index && isSameConfiguration(one, other);
}
