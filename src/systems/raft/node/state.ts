/**
 * The state of a Raft node (Raft Fig. 2, "State"), and the types that it uses in the interface of
 * `protocol.ts`. This file contains only declarations. Start reading at `node.ts`.
 */
import type { Command, Read, Request, Result } from '../../../consensus/log/command.ts';
import type { Adopted } from '../../../consensus/log/configuration.ts';
import type { Log } from '../../../consensus/log/log.ts';
import type { LogIndex, Term } from '../../../consensus/log/position.ts';
import type { ConsensusSettings } from '../../../consensus/log/settings.ts';
import type { Piece, Snapshot, SnapshotHeader } from '../../../consensus/log/snapshot.ts';
import type { Effect, Micros, NodeId, RequestId } from '../../../protocol.ts';
import type { JournalRecord } from './journal.ts';
import type { Message } from './messages.ts';
import type { StateMachine } from './state-machine.ts';

export type { LogIndex, Term };
export type Role = 'follower' | 'candidate' | 'leader';

/** What a leader knows about one follower or learner. */
export interface Progress {
  readonly id: NodeId;
  nextIndex: LogIndex;
  matchIndex: LogIndex;
  /**
   * `probe`: send one message at a time until one matches. `replicate`: send entries without waiting for
   * replies. `snapshot`: the log no longer contains what the follower needs, so send it a snapshot in chunks.
   */
  mode: 'probe' | 'replicate' | 'snapshot';
  /**
   * In probe mode: a message has been sent. The next one is sent after its reply, or with the next heartbeat.
   */
  probing: boolean;
  /**
   * When the follower last replied to this leader, by the leader's clock. Before the first reply: when the
   * leader created this record.
   */
  heardUs: Micros;
  /** The latest round of this leader to which the follower has replied. diss. §6.4. */
  round: number;
  /**
   * In snapshot mode: the snapshot, how many pieces the follower has, and when the last chunk was sent.
   * Otherwise null.
   */
  transmission: Transmission | null;
}

export interface Transmission {
  readonly snapshot: Snapshot;
  received: number;
  sentUs: Micros;
}

/** A snapshot of which some chunks have arrived. */
export interface Reception {
  readonly header: SnapshotHeader;
  readonly pieces: Piece[];
}

/** A leadership transfer in progress. diss. §3.10. */
export interface Transfer {
  readonly target: NodeId;
  /** The request of the operator who asked for the transfer. */
  readonly request: RequestId;
  /** Whether the leader has sent TimeoutNow to the target. */
  asked: boolean;
}

/**
 * A read that waits on the node that will answer it, or a follower's ReadIndex request that waits on the
 * leader.
 */
export interface PendingRead {
  /** Who gets the answer: a client, or the follower that sent a ReadIndex request with this ordinal. */
  readonly asker:
    | { readonly type: 'client'; readonly request: RequestId; readonly read: Read }
    | { readonly type: 'follower'; readonly node: NodeId; readonly ordinal: number };
  /**
   * The index that must be applied before the read is answered. Null until the leader has committed an entry
   * of its term.
   */
  readIndex: LogIndex | null;
  /**
   * The read can be answered after a quorum has replied to this round, which confirms the leader. 0 if no
   * confirmation is needed.
   */
  round: number;
  /**
   * When the read arrived, by this node's clock. A read that only waits for entries to be applied is refused
   * after a while.
   */
  readonly askedUs: Micros;
}

/** A read on a follower that waits for a read index from the leader. */
export interface AskedRead {
  /**
   * A number that this node never uses again, even after a restart, so that a late reply is not matched with
   * another read.
   */
  readonly ordinal: number;
  readonly askedUs: Micros;
  readonly request: RequestId;
  readonly read: Read;
}

export interface RaftState {
  readonly id: NodeId;
  readonly settings: ConsensusSettings;
  /** All nodes of the plan, whether or not they are members of the cluster. */
  readonly nodes: readonly NodeId[];
  /** The effects that start the two timers. They are created once, when the node boots. */
  readonly electionTimer: Effect<Raft>;
  readonly heartbeatTimer: Effect<Raft>;
  /** The monotonic clock at the current event. The node has no other source of time. */
  nowUs: Micros;

  /** Persistent state. The journal contains these values, or a write of them is pending. */
  currentTerm: Term;
  votedFor: NodeId | null;
  readonly log: Log;
  /** The latest snapshot, taken here or received. Null if there is none. */
  snapshot: Snapshot | null;

  /**
   * The configurations in the log and the one before them, oldest first. The last one is used, committed or
   * not. If its entry is truncated, the one before it is used again. Raft §6.
   */
  configurations: Adopted[];
  /** The configuration that this node uses. */
  adopted: Adopted;

  /** Volatile state. */
  role: Role;
  /** The leader of the current term, if this node knows it. */
  leader: NodeId | null;
  /** When this node last heard from a leader of any term. Before that: when it booted. */
  leaderHeardUs: Micros;
  commitIndex: LogIndex;
  lastApplied: LogIndex;
  readonly machine: StateMachine;
  /** A snapshot is being written. The log is trimmed after the write is durable. */
  compacting: boolean;
  /** A snapshot that is being received, or null. */
  reception: Reception | null;

  /** On candidates and leaders: the nodes that voted for this node in this term, including itself. */
  votesGranted: NodeId[];
  /**
   * On a node that is asking for pre-votes: the nodes that would vote for it in the next term, including
   * itself. Otherwise null.
   */
  preVotesGranted: NodeId[] | null;

  /** On leaders: one record for each other member, in ascending order. Otherwise empty. */
  progress: readonly Progress[];
  /** On leaders: the last entry of the leader's log that is durable on its own disk. */
  durableIndex: LogIndex;
  /**
   * On leaders: for each log index, the request that is answered when the entry there is applied. In
   * ascending order.
   */
  readonly waiting: Map<LogIndex, RequestId>;
  /** On leaders: the log's clock and the node's clock at the start of the term. diss. §6.3. */
  clock: { readonly logUs: Micros; readonly nowUs: Micros };
  /**
   * On leaders with leases: the rounds to which no quorum has replied yet, and when they began. In ascending
   * order.
   */
  rounds: { readonly round: number; readonly begunUs: Micros }[];
  /** On leaders: the latest round. It is never reset while the node runs. */
  round: number;
  /**
   * On leaders: the latest round to which a quorum has replied, and the latest round that was started for
   * reads.
   */
  answeredRound: number;
  readRound: number;
  /**
   * On leaders: when the latest round began to which a quorum has replied. Null if there is none in this
   * term.
   */
  quorumAnsweredUs: Micros | null;
  /** On leaders: the transfer in progress. A deposed leader keeps it until it learns who leads. */
  transfer: Transfer | null;
  /**
   * On leaders: the leader has asked another node to become leader, so it cannot rely on a lease any more in
   * this term.
   */
  leaseForfeited: boolean;

  /** Reads that can be answered once their conditions are met. */
  pendingReads: PendingRead[];
  /** On followers: reads that wait for a read index from the leader. */
  askedReads: AskedRead[];
  readOrdinal: number;
  /** The client reads that this node has answered in the current step, with their read indexes. Checkers use them. */
  readIndexes: readonly { readonly request: RequestId; readonly index: LogIndex }[];
}

/** A message from a node to itself, which it receives after a write is durable. */
export type Signal =
  /** The candidate's vote for itself in `term` is durable. */
  | { readonly type: 'voted'; readonly term: Term }
  /** The entries that the node appended as leader of `term`, up to `index`, are durable. */
  | { readonly type: 'durable'; readonly term: Term; readonly index: LogIndex }
  /** The snapshot up to `index` is durable. */
  | { readonly type: 'snapshotSaved'; readonly index: LogIndex };

export interface Raft {
  readonly state: RaftState;
  readonly message: Message;
  readonly record: JournalRecord;
  /** `null` is the no-op of a new leader. It is applied like any other command. */
  readonly command: Command | Request | null;
  readonly result: Result;
  readonly signal: Signal;
  readonly settings: ConsensusSettings;
}
