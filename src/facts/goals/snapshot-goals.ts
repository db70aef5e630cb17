/**
 * Goals of snapshots and log compaction (Raft §7).
 */
import type { NodeId } from '../../protocol.ts';
import type { Ghosts } from '../ghosts.ts';
import type { GoalGroup } from '../goal-group.ts';
import type { NodeView, SnapshotView } from '../views.ts';

export class SnapshotGoals implements GoalGroup {
  readonly name = 'the goals of snapshots';
  readonly reached = {
    'snapshot-taken': 0,
    'snapshot-installed': 0,
    'snapshot-met-a-conflicting-suffix': 0,
    'snapshot-kept-a-suffix': 0,
    'crash-between-snapshot-and-trim': 0,
    'restarted-from-a-snapshot': 0,
    'snapshot-chunk-repeated-or-late': 0,
    'snapshot-transfer-resumed': 0,
    'snapshot-transfer-restarted': 0,
  };
  private readonly ghosts: Ghosts;
  /** By node: its snapshot, if it crashed before it had removed the entries that the snapshot replaces. */
  private readonly untrimmed: (number | undefined)[] = [];
  /** By node: the last chunk that was sent to it. */
  private readonly sent: ({ readonly leader: NodeId; readonly index: number; readonly offset: number } | undefined)[] =
    [];
  /** By node: whether it has received a part of a snapshot. */
  private readonly unfinished: (boolean | undefined)[] = [];

  constructor(ghosts: Ghosts) {
    this.ghosts = ghosts;
  }

  onSnapshotTaken(): void {
    this.reached['snapshot-taken']++;
  }

  onSnapshotInstalled({ id, log }: NodeView, { index }: SnapshotView, held: boolean): void {
    this.unfinished[id] = false;
    this.reached['snapshot-installed']++;
    // The follower's log ended with an entry that was never committed.
    const last = Math.min(log.lastIndex, index);
    if (last >= log.firstIndex && this.ghosts.committed(last)?.prefixHash !== log.prefixHashAt(last)) {
      this.reached['snapshot-met-a-conflicting-suffix']++;
    }
    // The follower's log had the snapshot's last entry and more (Fig. 13: "retain log entries following it").
    if (held && log.lastIndex > index) this.reached['snapshot-kept-a-suffix']++;
  }

  onCrash({ id, snapshot, log }: NodeView): void {
    if (snapshot !== null && snapshot.index >= log.firstIndex) this.untrimmed[id] = snapshot.index;
  }

  onBoot({ id, life, snapshot }: NodeView): void {
    const index = this.untrimmed[id];
    this.untrimmed[id] = undefined;
    if (index !== undefined && snapshot?.index === index) this.reached['crash-between-snapshot-and-trim']++;
    if (life > 1 && snapshot !== null) this.reached['restarted-from-a-snapshot']++;
  }

  onChunk({ id, commitIndex }: NodeView, index: number, offset: number, had: number): void {
    // The node already had these pieces, or everything that the snapshot contains.
    if (offset < had || index <= commitIndex) this.reached['snapshot-chunk-repeated-or-late']++;
    // After a crash, or from a new leader, the node receives a snapshot from the beginning again.
    if (had > 0) {
      this.unfinished[id] = true;
    } else if (offset === 0 && this.unfinished[id] === true) {
      this.unfinished[id] = false;
      this.reached['snapshot-transfer-restarted']++;
    }
  }

  /** A leader repeats a later chunk because the answer was lost. The transfer continues instead of starting over. */
  onChunkSent({ id }: NodeView, to: NodeId, index: number, offset: number): void {
    const last = this.sent[to];
    if (offset > 0 && last?.leader === id && last.index === index && last.offset === offset) {
      this.reached['snapshot-transfer-resumed']++;
    }
    this.sent[to] = { leader: id, index, offset };
  }
}
