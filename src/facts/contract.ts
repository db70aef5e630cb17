/**
 * The contract between a system and everything that looks at consensus: checkers, goals, coverage, explanations and
 * pictures. A system describes its nodes in a few lines. `observe/` compares each node before and after a step and
 * derives all facts.
 *
 * Only `members`, `view` and the first seven members of `NodeState` are required. If a system can't describe a part, it
 * lists the part in `omits`, and the checkers that need it are off (`inspect.ts`).
 */
import type { NodeId, RequestId, Vocabulary } from '../protocol.ts';
import type { Asked, Role } from './views.ts';

export interface NodeContract<V extends Vocabulary = Vocabulary> {
  /** The members that the cluster starts with, given any of its nodes. */
  members(state: V['state']): Configuration;
  /**
   * Describes a node. The result of a call when the node starts is kept, and must always show its current state. So it
   * is the state itself, or an object with getters.
   */
  view(state: V['state']): NodeState;
  /** The optional parts that `view` lacks. */
  readonly omits?: readonly StatePart[];
  /** Whether `view` shows the read indexes (`NodeState.readIndexes`). Default: false. */
  readonly showsReadIndexes?: boolean;
  /**
   * Whether configurations are entries of the log that checkers can read (`LogEntry.command`). If not, only
   * `NodeState.adopted` shows them, and they may take effect when they are applied. Default: true.
   */
  readonly logsConfigurations?: boolean;
  /** Whether a leader that restarts may continue to lead in its term, without a new election. Default: false. */
  readonly resumesLeadership?: boolean;
  /** What a record changes in the journal; null if it changes none of these things. */
  record?(record: V['record']): RecordView | null;
  /** What a message promises or asks; null if checkers need not know about it. */
  message?(message: V['message']): Meaning | null;
  /** What a client or an operator requests. */
  request?(command: V['command']): RequestView;
  /** The log position of a result, and the value that the client gets. */
  result?(result: V['result']): { readonly index: number; readonly value: string | number | boolean | null };
}

/** A node's state after a step. The names are those of Raft; a ballot is a term, an accepted value is an entry. */
export interface NodeState {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly role: Role;
  /** The node that it regards as the leader of its term. */
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: NodeLog;

  /** The nodes that voted for this candidate or leader in this term. Without it, list `votes` in `omits`. */
  readonly votesGranted?: readonly NodeId[];
  /**
   * The nodes that would vote for it in the next term (dissertation §9.6); null or absent: it does not ask for that.
   */
  readonly preVotesGranted?: readonly NodeId[] | null;
  /** The configuration that the node uses, and its index in the log. Without it, list `configuration` in `omits`. */
  readonly adopted?: { readonly index: number; readonly configuration: Configuration };
  /** The last snapshot that the node has taken or installed. Without it, list `snapshots` in `omits`. */
  readonly snapshot?: SnapshotState | null;
  /** The snapshot that it is receiving, if it arrives in pieces. */
  readonly reception?: { readonly header: EntryId; readonly pieces: readonly unknown[] } | null;
  /**
   * What a leader knows about each follower. It is a new list when followers join or leave. Without it, list `progress`
   * in `omits`.
   */
  readonly progress?: readonly FollowerProgress[];
  /** The node to which a leader is transferring its leadership. */
  readonly transfer?: { readonly target: NodeId } | null;
  /**
   * The client reads that the node has confirmed in the last step, and the index that it must apply before it answers
   * each (dissertation §6.4). Reads through the log and stale reads have none.
   */
  readonly readIndexes?: readonly ReadIndex[];
  /** Whether the node waits for its disk and handles no events until then. Absent: it never does. */
  readonly isWaiting?: boolean;
}

export interface ReadIndex {
  readonly request: RequestId;
  readonly index: number;
}

export type StatePart = 'votes' | 'configuration' | 'snapshots' | 'progress';

/**
 * The entries from `baseIndex + 1` to `lastIndex`. Earlier ones have been compacted; the last of them had `baseTerm`.
 */
export interface NodeLog {
  readonly baseIndex: number;
  readonly baseTerm: number;
  readonly lastIndex: number;
  /**
   * The lowest index that the last step appended, replaced or removed, or a number above all indexes. Absent: all
   * entries are compared after each step.
   */
  readonly lowestChange?: number;
  entryAt(index: number): LogEntry;
}

/** Immutable. */
export interface LogEntry {
  readonly term: number;
  /**
   * The command of a client, exactly as it was sent. If the log stores more than that, `entryAt` returns only the
   * command. A `Configuration` with `type: 'configuration'` changes the members.
   */
  readonly command: unknown;
  /** A 32-bit hash of the entry: equal entries have equal hashes on all nodes. Absent: it is computed from the JSON. */
  readonly hash?: number;
}

export interface EntryId {
  readonly index: number;
  readonly term: number;
}

export interface Configuration {
  readonly voters: readonly NodeId[];
  /** While it is joint: the previous voters, of whom a majority is needed too. */
  readonly oldVoters: readonly NodeId[] | null;
  readonly learners: readonly NodeId[];
}

export interface SnapshotState extends EntryId {
  /** As in the `apply` effect of that index. */
  readonly stateHash: number;
  readonly configuration: Configuration;
  readonly configurationIndex: number;
}

export interface FollowerProgress {
  readonly id: NodeId;
  readonly nextIndex: number;
  readonly matchIndex: number;
  /** Whether the leader looks for the end of the matching log, sends entries ahead, or sends a snapshot. */
  readonly mode: 'probe' | 'replicate' | 'snapshot';
}

/** A change of the journal. */
export type RecordView =
  | { readonly type: 'hardState'; readonly term: number; readonly votedFor: NodeId | null }
  /** If the journal has entries at `index` or later, this one replaces them. */
  | { readonly type: 'append'; readonly index: number; readonly entry: LogEntry }
  | { readonly type: 'truncate'; readonly fromIndex: number }
  | { readonly type: 'snapshot'; readonly snapshot: EntryId }
  /** Something else that the node needs after a restart. */
  | { readonly type: 'value' }
  /** Several changes that a crash keeps or loses together. */
  | { readonly type: 'batch'; readonly records: readonly Exclude<RecordView, CheckpointView>[] }
  /** Replaces all earlier records. `entries` follow the snapshot. */
  | CheckpointView;

export interface CheckpointView {
  readonly type: 'checkpoint';
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: EntryId;
  readonly entries: readonly LogEntry[];
}

export type Meaning =
  | { readonly type: 'voteRequest' }
  /** Promises the receiver a vote in `term`. */
  | { readonly type: 'vote'; readonly term: number }
  | { readonly type: 'preVoteRefusal' }
  /**
   * Promises the leader of `term` that the sender has its log up to `matchIndex`. Null: the sender rejected the
   * entries.
   */
  | { readonly type: 'acknowledgement'; readonly term: number; readonly matchIndex: number | null }
  /** Asks the receiver to start an election immediately. */
  | { readonly type: 'takeOver' }
  /** A part of a snapshot, after its first `offset` pieces. */
  | { readonly type: 'chunk'; readonly snapshot: EntryId; readonly offset: number };

export type RequestView = Pick<Asked, 'kind' | 'way' | 'session' | 'sequence' | 'atLeast' | 'call' | 'wanted'>;
