/**
 * The views that facts pass to checkers: of nodes, logs, configurations, snapshots, journals and requests. All of
 * these views are shared by reference. Read them, and keep no copy of a value that may change.
 *
 * Log prefixes are compared by a chained 32-bit hash: `prefixHash(i) = hashWords(prefixHash(i - 1), hash of entry i)`.
 */
import type { Call } from '../history/judge/models.ts';
import type { Micros, NodeId } from '../protocol.ts';

export type Role = 'follower' | 'candidate' | 'leader';

/**
 * A log with entries from `firstIndex` to `lastIndex`; earlier ones have been compacted. Index 0 stands for the empty
 * log, of term 0. The methods accept indexes from `firstIndex - 1` to `lastIndex`.
 */
export interface LogView {
  readonly firstIndex: number;
  readonly lastIndex: number;
  termAt(index: number): number;
  prefixHashAt(index: number): number;
}

/** The members of the cluster. Immutable. */
export interface ConfigurationView {
  /** Its index in the log; 0: the cluster started with it. */
  readonly index: number;
  readonly voters: readonly NodeId[];
  /** While the configuration is joint: the previous voters, of whom a majority is needed too. */
  readonly oldVoters: readonly NodeId[] | null;
  readonly learners: readonly NodeId[];
}

/** A snapshot, which replaces the log up to `index`. Immutable. */
export interface SnapshotView {
  readonly index: number;
  readonly term: number;
  readonly configuration: ConfigurationView;
  /** The same as in the `onApply` of that index. */
  readonly stateHash: number;
}

/** One node as it is after the current step. */
export interface NodeView {
  readonly id: NodeId;
  /** Counts the starts of this node, from 1. */
  readonly life: number;
  readonly up: boolean;
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly role: Role;
  /** The node that it regards as the leader of its term. */
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  /**
   * The log in memory, as far as facts have described it: before `onTruncate` and `onAppend` it is still the old log.
   */
  readonly log: LogView;
  /**
   * The newest configuration in that log, or else the snapshot's. It is read from the log, not taken from the node,
   * unless the log does not show configurations.
   */
  readonly configuration: ConfigurationView;
  /**
   * The configuration that the node used until this step. Null if the log shows configurations, because they take
   * effect at once. Otherwise the step may have committed entries with either of the two.
   */
  readonly replaced: ConfigurationView | null;
  /** The last snapshot that the node has taken or installed. */
  readonly snapshot: SnapshotView | null;
  readonly journal: JournalView;
  /**
   * Of a leader: to how many followers it sends one message at a time, because it does not know whether their logs
   * match.
   */
  readonly probed: number;
  /** Of a leader: to how many followers it sends a snapshot. */
  readonly installing: number;
  /** Whether it waits for its disk and handles no events until then. */
  readonly isWaiting: boolean;
}

/** The journal of a node as it is on the disk, read by the rules of `journal-mirror.ts`, not by those of the node. */
export interface JournalView {
  /** The number of records written. */
  readonly length: number;
  /** The number of records known to be durable. */
  readonly durableLength: number;
  /** The log that the journal contains, durable or not. */
  readonly log: LogView;
  /**
   * The length of the journal just after the entry at `index` of `log` was written. The entry is durable once
   * `durableLength` reaches it. For `firstIndex - 1`, this is about the record that replaced the earlier entries. 0 for
   * index 0.
   */
  positionOf(index: number): number;
  /** The lowest durable entry that a record will remove once it is durable; Infinity if there is none. */
  readonly pendingCut: number;
  /** The last vote that the journal contains for `term`, and the length of the journal with it. */
  voteIn(term: number): { readonly votedFor: NodeId | null; readonly position: number } | undefined;
  /** The length of the journal with its first record of a term above `term`; undefined: it has none. */
  passedAt(term: number): number | undefined;
  /** The last term in the journal. */
  readonly term: number;
}

/** The previous role of a node, and its term in that role. */
export interface RoleChange {
  readonly from: Role;
  readonly fromTerm: number;
  /**
   * Of a leader that steps down: for how long, by its own clock, it had not heard from a majority of its voters. It
   * counts as heard itself, as do all followers when it was elected and new ones when they joined. Otherwise 0.
   */
  readonly withoutQuorumUs: Micros;
}

/** An operation of a client, with all its attempts, or one request of an operator. */
export interface Asked {
  /** Counts all of them in a run, from 0. Checkers use it as an index, because arrays are much faster than maps. */
  readonly id: number;
  /** Null: no client made this request. */
  readonly client: number | null;
  /** Counts the operations of a client. */
  readonly number: number;
  readonly kind: AskedKind;
  /** How it is served: through the log, or a read in one of the other ways. */
  readonly way: 'log' | 'readIndex' | 'lease' | 'follower' | 'stale';
  /** The session in which it takes effect only once; 0: none. */
  readonly session: number;
  readonly sequence: number;
  /** Of a read: the lowest log position that it may be served from. */
  readonly atLeast: number;
  /** The operation as a history records it; null if histories do not record it. */
  readonly call: Call | null;
  /**
   * What holds when a node acknowledges this request of an operator. Null or absent: it is another request, or its
   * effect is not checked.
   */
  readonly wanted?: Wanted | null;
}

/** The result of a leadership transfer, or of a change of the members. A member is a voter or a learner. */
export type Wanted =
  | { readonly type: 'leader'; readonly node: NodeId }
  | { readonly type: 'member' | 'voter' | 'removed'; readonly node: NodeId }
  | { readonly type: 'voters'; readonly voters: readonly NodeId[] };

/** A value for some requests, by `Asked.id`. */
export type ByAsked<Value> = (Value | undefined)[];

export type AskedKind = 'operation' | 'openSession' | 'read' | 'change' | 'transfer' | 'snapshot';

/** The value in an answer to a client. Checkers compare it, and do not interpret it. */
export type AnsweredValue = string | number | boolean | null;
