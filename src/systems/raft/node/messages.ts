/**
 * The messages between nodes. They are the remote procedure calls of Raft Fig. 2 and Fig. 13, with the field
 * names of raft.tla, and those of the dissertation: PreVote (§9.6), TimeoutNow (§3.10) and ReadIndex (§6.4).
 * Messages are readonly, and the same object can be sent to several nodes. `wire.ts` computes their size and
 * their part in a digest.
 */
import type { Entry } from '../../../consensus/log/entry.ts';
import type { LogIndex, Term } from '../../../consensus/log/position.ts';
import type { Piece, SnapshotHeader } from '../../../consensus/log/snapshot.ts';
import type { NodeId } from '../../../protocol.ts';

/** Asks for a vote. Raft §5.2, raft.tla RequestVoteRequest. */
export interface RequestVote {
  readonly type: 'requestVote';
  readonly term: Term;
  readonly candidate: NodeId;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  /**
   * The leader itself asked this candidate to take over, so voters need not protect the leader. diss. §4.2.3,
   * §3.10.
   */
  readonly transfer: boolean;
}

export interface RequestVoteReply {
  readonly type: 'requestVoteReply';
  readonly term: Term;
  readonly voteGranted: boolean;
}

/** Asks whether the sender would get a vote, before it starts an election. diss. §9.6. */
export interface RequestPreVote {
  readonly type: 'requestPreVote';
  /**
   * The term of the election that the sender would start: its current term + 1. This term has not begun, so
   * nobody adopts it.
   */
  readonly term: Term;
  readonly candidate: NodeId;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
}

export interface RequestPreVoteReply {
  readonly type: 'requestPreVoteReply';
  /**
   * The current term of the node that replies. The sender adopts it if it is higher. Otherwise it would keep
   * asking for an old term.
   */
  readonly term: Term;
  /** The `term` of the request. */
  readonly forTerm: Term;
  readonly preVoteGranted: boolean;
}

/** Replicates entries. Without entries, it is a heartbeat. Raft §5.3, raft.tla AppendEntriesRequest. */
export interface AppendEntries {
  readonly type: 'appendEntries';
  readonly term: Term;
  readonly leader: NodeId;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  readonly leaderCommit: LogIndex;
  /** The number of the leader's round (`heartbeat-rounds.ts`), which the reply repeats. diss. §6.4. */
  readonly round: number;
}

export interface AppendEntriesReply {
  readonly type: 'appendEntriesReply';
  readonly term: Term;
  readonly success: boolean;
  /** The `prevLogIndex` of the request. */
  readonly prevLogIndex: LogIndex;
  /** On success: up to this index, the follower's log equals the leader's and is durable. Otherwise 0. */
  readonly matchIndex: LogIndex;
  /** On a mismatch: the term of the follower's entry at `prevLogIndex`. 0 if its log is shorter. */
  readonly conflictTerm: Term;
  /**
   * On a mismatch: the first index of `conflictTerm`, or the index after the follower's last entry. 0 if the
   * request was of an earlier term, so that the logs were not compared.
   */
  readonly conflictIndex: LogIndex;
  /** The `round` of the request. 0 if the request was of an earlier term. */
  readonly round: number;
}

/**
 * A chunk of a snapshot, for a follower whose missing entries were compacted by the leader. Raft §7, Fig. 13.
 */
export interface InstallSnapshot {
  readonly type: 'installSnapshot';
  readonly term: Term;
  readonly leader: NodeId;
  readonly header: SnapshotHeader;
  /** The number of pieces before this chunk. */
  readonly offset: number;
  readonly pieces: readonly Piece[];
  readonly round: number;
}

export interface InstallSnapshotReply {
  readonly type: 'installSnapshotReply';
  readonly term: Term;
  /** The index of the snapshot in the request, and the offset of the chunk. */
  readonly index: LogIndex;
  readonly offset: number;
  /** How many pieces the follower has, counted from the first one. After the installation: all. */
  readonly received: number;
  /**
   * If the snapshot was installed or not needed: up to this index, the follower's log equals the leader's and
   * is durable. Otherwise 0.
   */
  readonly matchIndex: LogIndex;
  readonly round: number;
}

/** Asks a follower to start an election at once. diss. §3.10. */
export interface TimeoutNow {
  readonly type: 'timeoutNow';
  readonly term: Term;
  readonly leader: NodeId;
}

/** A follower asks which index it must have applied before it answers a read. diss. §6.4, at the end. */
export interface ReadIndex {
  readonly type: 'readIndex';
  readonly term: Term;
  /** The number of the request, which the reply repeats. */
  readonly ordinal: number;
}

export interface ReadIndexReply {
  readonly type: 'readIndexReply';
  readonly term: Term;
  readonly ordinal: number;
  readonly readIndex: LogIndex;
}

export type Message =
  | RequestVote
  | RequestVoteReply
  | RequestPreVote
  | RequestPreVoteReply
  | AppendEntries
  | AppendEntriesReply
  | InstallSnapshot
  | InstallSnapshotReply
  | TimeoutNow
  | ReadIndex
  | ReadIndexReply;
