/**
 * Rules for snapshots: Raft §7, diss. ch. 5. When a node takes one, what it contains, which followers need
 * it, and how they receive it.
 */
import type { Adopted } from '../../../../consensus/log/configuration.ts';
import type { Log } from '../../../../consensus/log/log.ts';
import type { LogIndex } from '../../../../consensus/log/position.ts';
import type { Piece, Snapshot, SnapshotHeader } from '../../../../consensus/log/snapshot.ts';
import type { InstallSnapshotReply } from '../messages.ts';
import type { Progress, RaftState, Reception, Transmission } from '../state.ts';

type State = Readonly<RaftState>;

export const snapshotRules = {
  /**
   * Whether enough entries were applied since the last snapshot to take another one. Raft §7; diss. §5.1.3.
   */
  isTimeForSnapshot({ settings, compacting, lastApplied, snapshot }: State): boolean {
    if (settings.snapshotEntries === 0 || compacting) return false;
    return lastApplied - (snapshot?.index ?? 0) >= settings.snapshotEntries;
  },

  /**
   * The configuration in a snapshot that ends at `index`: the one at this index. A later one may never be
   * committed. Raft §7: "the latest configuration in the log as of last included index".
   */
  configurationAsOf(configurations: readonly Adopted[], index: LogIndex): Adopted | undefined {
    return configurations.findLast((adopted) => adopted.index <= index);
  },

  /**
   * The parts of the state machine in a snapshot: all of them. Without the sessions, a repeated operation
   * would take effect again. diss. §6.3.
   */
  piecesOf(state: State): readonly Piece[] {
    return state.machine.pieces();
  },

  /**
   * The last applied index of a node that boots. This is the snapshot's last entry, even if the log was not
   * trimmed yet. Raft §7.
   */
  appliedAtBoot(snapshot: Snapshot, _log: Log): LogIndex {
    return snapshot.index;
  },

  /**
   * Whether the leader has compacted entries that this follower needs. The term of the last compacted entry
   * is still known. Raft §7.
   */
  needsSnapshot(log: Log, progress: Progress): boolean {
    return progress.nextIndex < log.firstIndex;
  },

  /**
   * Whether a snapshot contains something new for this node. A snapshot that ends at or before the commit
   * index would undo committed entries. Raft Fig. 13.
   */
  isNewSnapshot(state: State, { index }: SnapshotHeader): boolean {
    return index > state.commitIndex;
  },

  /**
   * Whether a chunk belongs to the snapshot that is being received, and not to an earlier one. Raft Fig. 13.
   */
  continues(reception: Reception, { index, term }: SnapshotHeader): boolean {
    return reception.header.index === index && reception.header.term === term;
  },

  /**
   * Whether the pieces that start at `offset` come directly after those received. Otherwise a chunk was lost
   * or duplicated. Raft Fig. 13.
   */
  isNextChunk(reception: Reception, offset: number): boolean {
    return offset === reception.pieces.length;
  },

  /** Whether all pieces of a snapshot have arrived. Raft Fig. 13, `done`. */
  isWhole({ pieceCount }: SnapshotHeader, received: number): boolean {
    return received >= pieceCount;
  },

  /**
   * The next piece to send after the follower's reply, or null if the reply is out of date. If the follower
   * has more pieces than the leader knew, continue there. If it has fewer after the latest chunk, it lost
   * them in a crash, so go back.
   */
  nextPiece({ received }: Transmission, reply: InstallSnapshotReply): number | null {
    if (reply.received > received) return reply.received;
    return reply.received < received && reply.offset === received ? reply.received : null;
  },

  /** Whether a chunk was sent so long ago that it or its reply must be lost. */
  isChunkOverdue(state: State, { sentUs }: Transmission): boolean {
    return state.nowUs - sentUs >= state.settings.electionTimeoutMaxUs;
  },
};
