/**
 * The interface between a Raft library and this program. An adapter implements `RaftLibrary` with a few dozen lines;
 * the simulator then provides the network, disks, clocks, clients and a key-value store. Types only.
 *
 * The library must be driven from outside: it receives one event at a time, and calls methods of its host to send,
 * write or apply something. It must not use clocks, random numbers or I/O of its own.
 *
 * `npm run generate` writes the parts that are marked as generated, from `runtimes/binary-interface/table.ts`.
 */
import type { Configuration } from '../../facts/contract.ts';
import type { Micros, NodeId } from '../../protocol.ts';

export interface RaftLibrary<Body = unknown> {
  /** In kebab-case. Cases refer to the library by this name. */
  readonly name: string;
  /**
   * Starts a node, for the first time or after a crash. The same object serves all runs, so it must not keep a state.
   */
  start(host: LibraryHost<Body>): LibraryNode<Body>;
  /** What the library can do beyond elections and replication. Each feature enables its own requests and checkers. */
  readonly features?: readonly LibraryFeature[];
  /**
   * Whether equal events always give equal results. If not, for example because the library has threads or reads a
   * clock, runs are judged and recorded, but can't be replayed or shrunk. Default: true.
   */
  readonly isRepeatable?: boolean;
  /** Settings that the library can't change, such as `{ preVote: false }`. */
  readonly fixed?: Partial<Pick<LibrarySettings, 'preVote' | 'checkQuorum'>>;
  /**
   * The shortest election timeout that makes sense, for a library that waits for fixed times in some places. Networks
   * and disks are as fast as with other libraries: a message takes up to 10 ms, and a sync up to 20 ms. Default: 0.
   */
  readonly shortestElectionTimeoutUs?: Micros;
  /**
   * How soon there is a leader again after the last one has lost contact for a short time, as a number of election
   * timeouts. It is checked with PreVote, and if the election timeout is at least four seconds, because an election
   * takes next to no time then. Default: 0, which means so many that a correct cluster never needs them.
   */
  readonly leaderWithinTimeouts?: number;
}

// generated: features
/**
 * What a library can do beyond elections and replication.
 *
 * - `reads`: A node can confirm a read without adding it to the log. Needs `LibraryNode.read`.
 * - `leases`: A leader may confirm reads by its lease, without asking other nodes. It includes `reads`. Needs
 *   `LibraryNode.read`.
 * - `campaign`: A node can start an election on request. Needs `LibraryNode.campaign`.
 * - `transfer`: A leader can hand over its leadership. Needs `LibraryNode.transfer`.
 * - `snapshots`: The library can compact its log. Needs `LibraryNode.compact`.
 * - `late-callbacks`: The callbacks of writes may come late, and in another order than the writes.
 * - `membership`: A leader can add or remove one member at a time, also as a learner, which has no vote. Needs
 *   `LibraryNode.changeMembers`.
 * - `joint-changes`: A leader can change several members at once. It includes `membership`. Needs
 *   `LibraryNode.changeMembers`.
 * - `resumed-leaders`: A leader that restarts continues to lead in its term, without a new election.
 */
export type LibraryFeature =
  | 'reads'
  | 'leases'
  | 'campaign'
  | 'transfer'
  | 'snapshots'
  | 'late-callbacks'
  | 'membership'
  | 'joint-changes'
  | 'resumed-leaders';
// end of generated

/** The settings of a run that the library should use. */
export interface LibrarySettings {
  /** The time between two ticks. */
  readonly tickUs: Micros;
  /** A follower that hears from no leader for this many ticks, or for up to twice as many, starts an election. */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  readonly preVote: boolean;
  /** Whether a leader steps down if it has not heard from a majority for an election timeout. */
  readonly checkQuorum: boolean;
  /** Whether leaders confirm reads by their lease. Only with the feature `leases`. */
  readonly leaseReads: boolean;
  /** How many messages with entries a leader sends to a follower before it waits for an answer. */
  readonly maxInFlight: number;
  /** The maximum size of the entries in one message, in bytes. */
  readonly maxBatchBytes: number;
}

/** A node of the library. The host calls one method for each event, and then `status`. */
export interface LibraryNode<Body = unknown> {
  status(): LibraryStatus;
  // generated: methods
  /** Another `tickUs` has passed. Without this method there are no ticks, and the library uses `host.wakeAt`. */
  tick?(): void;
  /** The time that was given to `host.wakeAt` has come. */
  wake?(): void;
  /** `body` is what the other node passed to `host.send`. Do not change it. */
  receive(from: NodeId, body: Body): void;
  /**
   * Adds an entry to the log of a leader. Only called while `status` says that the node leads. Returns false if the
   * library refused it, so that it certainly has no effect.
   */
  propose(data: string): boolean | void;
  /**
   * A client reads on this node, which need not be the leader. The library calls `host.confirmRead` with the same `id`.
   * The host asks again with the same `id` if there is no answer for half an election timeout.
   */
  read?(id: number): void;
  /** Starts an election now. Only called on voters. */
  campaign?(): void;
  /** Hands the leadership over to another node. Only called on a leader. */
  transfer?(to: NodeId): void;
  /**
   * The host has taken a snapshot, so the library can drop the log up to `snapshot.index`. It must write the snapshot
   * first, and sends it to followers that need these entries.
   */
  compact?(snapshot: LibrarySnapshot): void;
  /**
   * Starts a change to these members, by one entry of the log or several. Called on a leader whose members differ from
   * these, when no change is under way. Returns false if the library refused it. The change is complete when the node
   * has called `host.useMembers` with these members.
   */
  changeMembers?(members: LibraryMembers): boolean | void;
  // end of generated
  /** The node has crashed, or the run is over. Release what the garbage collector does not know. */
  stop?(): void;
}

/**
 * `{ voters, oldVoters, learners }`, three lists in ascending order. `oldVoters` is null, except during joint
 * consensus: then it contains the previous voters, of whom a majority is needed too.
 */
export type LibraryMembers = Configuration;

export interface LibraryStatus {
  readonly term: number;
  /** The node that it voted for in this term. */
  readonly vote: NodeId | null;
  /** `preCandidate`: the node asks for pre-votes, and is still in the term before. */
  readonly role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  readonly leader: NodeId | null;
  readonly commit: number;
}

/** What a node can use and request. */
export interface LibraryHost<Body = unknown> {
  readonly id: NodeId;
  /** The voters in ascending order. */
  readonly voters: readonly NodeId[];
  /**
   * The members in the snapshot on the disk, or the initial ones. Later changes are in `disk.entries`. This node may
   * join later.
   */
  readonly members: LibraryMembers;
  readonly settings: LibrarySettings;
  /** What the node had written before it crashed. */
  readonly disk: RecoveredDisk;
  /** The node's monotonic clock. */
  now(): Micros;
  /** A random number from 0 up to, but not including, 1. */
  random(): number;
  /**
   * For random numbers outside of JavaScript: a seed of 32 bits. Null in shrunk runs: use `random`, which gives fixed
   * numbers then.
   */
  readonly seed: number | null;

  /**
   * Sends a message. `about` tells checkers and reports what it means. `body` can be any value: the receiver gets the
   * same object, not a copy. Equal runs must send equal values.
   */
  send(to: NodeId, body: Body, about: MessageAbout): void;
  /**
   * Appends records to the disk, and calls `done` when they and all earlier ones are durable. A crash before
   * that keeps either all these records or none. If the library's storage writes them one by one, call this for each.
   */
  write(records: readonly LibraryRecord[], done?: () => void): void;
  /** The same, but the node does nothing else until the records are durable. */
  writeAndWait(records: readonly LibraryRecord[]): void;
  /** Applies a committed entry. Entries come in order. Those without data of a client can be left out. */
  apply(index: number, data: string | null): void;
  /**
   * The node uses these members from now on. `index` is that of their entry in the log, or 0 for the initial ones.
   * Libraries differ: some use members as soon as they have the entry, others when they apply it. The first kind must
   * also call this when a node starts with such an entry on its disk, and when an entry is removed so that earlier
   * members are valid again. Not needed for members from a snapshot.
   */
  useMembers(index: number, members: LibraryMembers): void;
  /**
   * The read can be answered when this node has applied `index`. `id` is that of `LibraryNode.read` on this node. A
   * late or repeated confirmation has no effect.
   */
  confirmRead(id: number, index: number): void;
  /** Calls `LibraryNode.wake` when `now` reaches this time. A later call replaces an earlier one. */
  wakeAt(us: Micros): void;
  /** Adds a line of the library's own log, which reports show beside the event. */
  note(line: string): void;
}

/** What a message means. Members that do not belong to its type are ignored. */
export interface MessageAbout {
  readonly type: LibraryMessageType;
  readonly term: number;
  /** Of `appendEntries`: the number of its entries, and the term of the last one. Absent: it has none. */
  readonly entryCount?: number;
  readonly lastEntryTerm?: number;
  /** Of `requestVoteReply` and `requestPreVoteReply`: whether the node votes for the receiver. */
  readonly granted?: boolean;
  /**
   * Of `appendEntriesReply` and `installSnapshotReply`: the node has the leader's log up to here. Absent: it rejects.
   */
  readonly matchIndex?: number;
  /** Of `installSnapshot`. */
  readonly snapshot?: { readonly index: number; readonly term: number };
}

// generated: message types
/**
 * The types of messages, with the names of the paper.
 *
 * - `appendEntries`: A leader sends entries, or checks the log of a follower.
 * - `appendEntriesReply`: A follower accepts or rejects entries.
 * - `heartbeat`: A message of a leader that has no entries and is not `appendEntries`.
 * - `heartbeatReply`: A follower answers a heartbeat.
 * - `requestVote`: A candidate asks for a vote.
 * - `requestVoteReply`: A node grants or refuses its vote.
 * - `requestPreVote`: A node asks whether it would get a vote in the next term.
 * - `requestPreVoteReply`: A node grants or refuses a pre-vote.
 * - `installSnapshot`: A leader sends a snapshot.
 * - `installSnapshotReply`: A follower accepts or rejects a snapshot.
 * - `timeoutNow`: A leader asks its successor to start an election.
 * - `readIndex`: A follower asks the leader for the index of a read.
 * - `readIndexReply`: A leader sends the index of a read.
 * - `other`: Any other message.
 */
export type LibraryMessageType =
  | 'appendEntries'
  | 'appendEntriesReply'
  | 'heartbeat'
  | 'heartbeatReply'
  | 'requestVote'
  | 'requestVoteReply'
  | 'requestPreVote'
  | 'requestPreVoteReply'
  | 'installSnapshot'
  | 'installSnapshotReply'
  | 'timeoutNow'
  | 'readIndex'
  | 'readIndexReply'
  | 'other';
// end of generated

export type LibraryRecord =
  /** Replaces the previous state. `leads`: the node has won the election of this term. Absent: false. */
  | {
      readonly type: 'state';
      readonly term: number;
      readonly vote: NodeId | null;
      readonly commit: number;
      readonly leads?: boolean;
    }
  /** If the log has entries at `index` or later, this one replaces them. */
  | {
      readonly type: 'entry';
      readonly index: number;
      readonly term: number;
      /** What was given to `propose`. Null: an entry of the library itself. */
      readonly data: string | null;
      /** The data belongs to the library, for example a change of the members. The host only stores it. */
      readonly isOwn?: boolean;
    }
  /** Removes the entry at `from` and all later ones. */
  | { readonly type: 'truncate'; readonly from: number }
  /** Replaces the log up to `index`. Later entries remain if the log has this entry. */
  | ({ readonly type: 'snapshot' } & LibrarySnapshot)
  /**
   * A text that the library keeps under a name of its own. It replaces the previous one with this key. Checkers do not
   * look at it, so write a `state` too, together with the last value of a new term or vote.
   */
  | { readonly type: 'value'; readonly key: string; readonly value: string };

export interface LibrarySnapshot {
  readonly index: number;
  readonly term: number;
  /** The key-value store at this index. The library passes it on as it is. */
  readonly data: string;
}

export interface RecoveredDisk {
  readonly term: number;
  readonly vote: NodeId | null;
  /** Only with the feature `resumed-leaders`: whether it led this term. */
  readonly leads: boolean;
  /** At most the last index. */
  readonly commit: number;
  readonly snapshot: LibrarySnapshot | null;
  /** The entries after the snapshot. */
  readonly entries: readonly (LibraryRecord & { readonly type: 'entry' })[];
  /** The last value of each key. */
  readonly values: { readonly [key: string]: string };
}
