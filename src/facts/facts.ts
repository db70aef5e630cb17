/**
 * The facts of a run: what checkers, goals, coverage, explanations and pictures learn about consensus. Each member of
 * `Facts` defines one fact: its name and its values. Nothing else has to be written for a new fact, except where it is
 * found (`observe/`). A listener is an object with some of these functions as its methods (`fact-stream.ts`).
 *
 * The facts of a step come in this order: request or snapshot chunk (with the node as it was before), term, vote, role,
 * leader, counted votes, installed snapshot, log, configuration, commit, taken snapshot, progress, step. Later, when
 * the world executes the step's effects, come the entries that were applied, the records that became durable, promises
 * and answers. A crash may prevent some of these.
 */
import type { CrashDamage } from '../kernel/disk.ts';
import type { Micros, NodeId, RequestId } from '../protocol.ts';
import type {
  AnsweredValue,
  Asked,
  ConfigurationView,
  JournalView,
  NodeView,
  RoleChange,
  SnapshotView,
} from './views.ts';

/** Five values at most. */
export type Fact<Values extends readonly unknown[] = readonly []> = (...values: Values) => void;

const ignored = (): void => {};

/** Calling a function tells that fact to its listeners. Initially there are none. */
export class Facts {
  /** The configuration that the cluster starts with. This fact comes once, before all others. */
  onCluster: Fact<[initial: ConfigurationView]> = ignored;
  /**
   * A node started, with the state that it recovered. `onLost` and `onAppend` have described how its log has changed.
   */
  onBoot: Fact<[node: NodeView]> = ignored;
  /** A node crashed. `node` still shows its memory. */
  onCrash: Fact<[node: NodeView, damage: CrashDamage]> = ignored;
  /**
   * A node refused to start with what is on its disk. It stays down, and nobody gets its vote. `damage`: whether the
   * disk has a damaged record that had been synced, or else one that had not. Absent: no record is damaged.
   */
  onRefusedToRun: Fact<[id: NodeId, damage?: 'synced' | 'unsynced']> = ignored;
  /** A node was shut down for good. Its disk stays as it was. */
  onRetired: Fact<[node: NodeView]> = ignored;

  /** `node.currentTerm` changed, other than by a restart. */
  onTerm: Fact<[node: NodeView, previousTerm: number]> = ignored;
  /** `node` voted, or changed its vote, other than by a restart. The previous vote was one of `previousTerm`. */
  onVote: Fact<[node: NodeView, previous: NodeId | null, previousTerm: number]> = ignored;
  /** `node.role` changed, other than by a restart; or a candidate or leader has the same role in another term. */
  onRole: Fact<[node: NodeView, change: RoleChange]> = ignored;
  /**
   * A node became leader of `node.currentTerm` with these votes, which include its own. Follows `onRole`. `resumes`: it
   * had won this election before it restarted, and its contract allows it to continue.
   */
  onLeader: Fact<[node: NodeView, votes: readonly NodeId[], journal: JournalView, resumes?: boolean]> = ignored;
  /** A candidate counted a vote. `voter` may be the candidate itself. */
  onVoteCounted: Fact<[node: NodeView, voter: NodeId, votes: readonly NodeId[]]> = ignored;
  /** The pre-votes of a node changed; null: it does not ask for any. */
  onPreVotes: Fact<[node: NodeView, votes: readonly NodeId[] | null]> = ignored;
  /** A leader asked `target` to start an election immediately. */
  onTakeOverAsked: Fact<[node: NodeView, target: NodeId]> = ignored;
  /** A leader began to transfer its leadership to `target`; null: the transfer is over. */
  onTransfer: Fact<[node: NodeView, target: NodeId | null, previous: NodeId | null]> = ignored;
  /** `node.leader` is not null, and it or the term changed. */
  onLeaderNamed: Fact<[node: NodeView]> = ignored;

  /** A node refused another node its pre-vote. */
  onPreVoteRefused: Fact<[node: NodeView]> = ignored;
  /** `node` received a vote request and did nothing. */
  onVoteRequestIgnored: Fact<[node: NodeView]> = ignored;

  /**
   * In a crash, the node lost the entries `fromIndex` to `previousLastIndex` of its log. `node.log` still shows them.
   */
  onLost: Fact<[node: NodeView, fromIndex: number, previousLastIndex: number]> = ignored;
  /** A running node removed the entries `fromIndex` to `previousLastIndex`. `node.log` still shows them. */
  onTruncate: Fact<[node: NodeView, fromIndex: number, previousLastIndex: number]> = ignored;
  /** The log in memory has a new entry at `index`. Within a step, the indexes ascend. */
  onAppend: Fact<[node: NodeView, index: number, term: number, prefixHash: number]> = ignored;
  /** Follows `onAppend` if the entry at `entry.index` is a configuration. It replaces `previous`. */
  onConfigurationEntry: Fact<
    [node: NodeView, entry: ConfigurationView, prefixHash: number, previous: ConfigurationView]
  > = ignored;
  /**
   * Comes at each start, and when `node.configuration` or the configuration that the node itself uses has changed.
   * `used` is the latter.
   */
  onConfiguration: Fact<[node: NodeView, previous: ConfigurationView, used: ConfigurationView]> = ignored;
  /** A configuration was committed. The cluster had used `previous` until then. */
  onConfigurationCommitted: Fact<[entry: ConfigurationView, previous: ConfigurationView]> = ignored;
  /**
   * A leader's snapshot replaced the log up to `snapshot.index`. `node.log` still shows the old log; `held` says
   * whether it has the snapshot's last entry. If later entries were removed too, `onTruncate` follows.
   */
  onSnapshotInstalled: Fact<[node: NodeView, snapshot: SnapshotView, held: boolean]> = ignored;
  /** A node took a snapshot of the entries that it has applied. */
  onSnapshotTaken: Fact<[node: NodeView, snapshot: SnapshotView]> = ignored;
  /**
   * `node.commitIndex` rose from `previous`. `asLeader`: the node led its term when the step began, so it counted
   * replicas. It may have stepped down in the same step.
   */
  onCommit: Fact<[node: NodeView, previous: number, asLeader: boolean]> = ignored;
  /** In a leader's step, `matchIndex` (before: `previous`) or `nextIndex` of `follower` changed. */
  onProgress: Fact<[node: NodeView, follower: NodeId, previous: number, matchIndex: number, nextIndex: number]> =
    ignored;
  /**
   * A step that changed `node` is over. All other facts about the step itself have come before. `snapshotBefore` is the
   * index of the node's previous snapshot, or 0.
   */
  onStep: Fact<
    [node: NodeView, termBefore: number, commitBefore: number, appliedBefore: number, snapshotBefore: number]
  > = ignored;

  /** A node applied an entry. `commandHash` is the hash of the entry that prefix hashes are made of. */
  onApply: Fact<[node: NodeView, index: number, commandHash: number, stateHash: number]> = ignored;
  /**
   * Follows `onApply` if it is known who requested the entry, or in which session. `tookEffect` is false if the state
   * machine recognised a repetition or refused the command.
   */
  onEffect: Fact<[node: NodeView, index: number, asked: Asked, tookEffect: boolean]> = ignored;
  /** This entry is durable on the disk of `id`, or was until a later record of the same sync replaced it. */
  onDurableEntry: Fact<[id: NodeId, index: number, term: number, prefixHash: number]> = ignored;
  /** A snapshot that replaces the log up to this entry is durable on the disk of `id`. */
  onDurableSnapshot: Fact<[id: NodeId, index: number, prefixHash: number]> = ignored;
  /** The disk of `id` has durably removed the entries from `fromIndex` on, which had been durable. */
  onDurableCut: Fact<[id: NodeId, fromIndex: number]> = ignored;
  /**
   * A node promises its vote. `Made`: its step returned the reply; the journal contains all that the reply waits for,
   * durable or not. `Left`: the reply is sent. `madeAt` is the length of the journal when it was made.
   */
  onGrantMade: Fact<[node: NodeView, term: number, candidate: NodeId, journal: JournalView]> = ignored;
  onGrantLeft: Fact<[node: NodeView, term: number, candidate: NodeId, journal: JournalView, madeAt: number]> = ignored;
  /** The same for an acknowledgement: it promises the leader of `term` that the node has the log up to `matchIndex`. */
  onAckMade: Fact<[node: NodeView, term: number, matchIndex: number, journal: JournalView]> = ignored;
  onAckLeft: Fact<[node: NodeView, term: number, matchIndex: number, journal: JournalView, madeAt: number]> = ignored;

  /**
   * A chunk of the snapshot up to `index` reached `node`, which already had `had` pieces of that snapshot. The chunk
   * starts after the first `offset` pieces.
   */
  onChunk: Fact<[node: NodeView, index: number, offset: number, had: number]> = ignored;
  /** A leader sent `to` a chunk of a snapshot. */
  onChunkSent: Fact<[node: NodeView, to: NodeId, index: number, offset: number]> = ignored;

  /** A client started an operation. */
  onInvoked: Fact<[asked: Asked]> = ignored;
  /** A request reached `node`. `answered`: the node answers it in the same step. */
  onAsked: Fact<[node: NodeView, asked: Asked, answered: boolean, request: RequestId]> = ignored;
  /** `node` can answer this read once it has applied `index`. */
  onReadIndex: Fact<[node: NodeView, request: RequestId, index: number, asked: Asked]> = ignored;
  /**
   * `node` answered that the request took effect at log position `position`; for a read, that it read the state at that
   * position. `isOwn` is false if the entry there is known and contains another request.
   */
  onAcknowledged: Fact<[node: NodeView, position: number, isOwn: boolean, asked: Asked, value: AnsweredValue]> =
    ignored;
  /** `node` answered that this attempt will certainly not take effect. */
  onRefused: Fact<[node: NodeView, reason: string, asked: Asked]> = ignored;
  /** `node` answered a request, in whatever way. It may have been one of several attempts. */
  onAnswered: Fact<[node: NodeView, asked: Asked]> = ignored;
  /** An attempt ended without an answer. It may still take effect at any later time. */
  onDoubted: Fact<[asked: Asked]> = ignored;
  /** An operation succeeded. Its client knows `position` and `value`. */
  onReturned: Fact<[asked: Asked, position: number, value: AnsweredValue]> = ignored;
  /** An operation ended, and its client does not know whether it took effect. */
  onGivenUp: Fact<[asked: Asked]> = ignored;
  /** An operation failed. Its client relies on it that the operation never takes effect. */
  onFailed: Fact<[asked: Asked]> = ignored;
  /** A node redirected a client to another node. */
  onRedirected: Fact = ignored;
  /** A client repeated an operation. */
  onRetried: Fact = ignored;
  /** The network duplicated a message. */
  onDuplicated: Fact = ignored;

  /** Messages from `from` to `to` are held back or lost from here on; `open`: they arrive again. */
  onLink: Fact<[from: NodeId, to: NodeId, open: boolean]> = ignored;
  /**
   * A fault other than a closed link, such as a pause or a slow disk, begins and lasts for `forUs`. 0: a momentary one.
   */
  onTrouble: Fact<[forUs: Micros]> = ignored;
  /** A node handles no events until this time. */
  onPaused: Fact<[id: NodeId, untilUs: Micros]> = ignored;
  /** A node had waited for its disk, and handles events again. `node` shows the state before that. */
  onDiskAwaited: Fact<[node: NodeView]> = ignored;
  /** A message from `from` reached `to`. `node` shows the receiver before it has processed the message. */
  onReceived: Fact<[from: NodeId, to: NodeId, node: NodeView]> = ignored;

  /** All faults are over, and everything is healed. */
  onHeal: Fact = ignored;
  /** A read or a write of the probe succeeded. Before the heal, it only reads. */
  onProbe: Fact<[kind: 'read' | 'write']> = ignored;
  /** The run is over. `calm`: it completed its plan, so liveness may be judged. */
  onEnd: Fact<[nodes: readonly NodeView[], calm: boolean]> = ignored;
}
