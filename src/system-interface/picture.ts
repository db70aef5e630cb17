/**
 * The state of a node as pictures of a replicated log show it. Each system converts its own states to this
 * form.
 */
import type { Observer } from '../kernel/observer.ts';
import type { NodeId, Vocabulary } from '../protocol.ts';

/** One entry of the log. */
export interface LogCell {
  readonly index: number;
  readonly term: number;
  /** A description of the entry. */
  readonly text: string;
}

/** What a leader knows about the log of another node. */
export interface PeerPicture {
  readonly node: NodeId;
  readonly nextIndex: number;
  readonly matchIndex: number;
  readonly mode: string;
}

/** Immutable, because pictures of different moments share their parts. */
export interface NodePicture {
  /** The system's own name for the role, such as `leader`. */
  readonly role: string;
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /** The last index that the node knows to be durable. */
  readonly durableIndex: number;
  /** The last compacted index; 0 if nothing is compacted. */
  readonly snapshotIndex: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** Returns the entry at an index from `firstIndex` to `lastIndex`. */
  cell(index: number): LogCell | null;
  /**
   * Returns an index up to which this log certainly equals that of another picture of the same node. The logs
   * may in fact be equal beyond it, and the other one may have been compacted further. Absent: only a
   * comparison can tell.
   */
  sharedUpTo?(other: NodePicture): number;
  /** Empty unless the node is leader. */
  readonly peers: readonly PeerPicture[];
  /** The members of the cluster, as far as this node knows. */
  readonly members: readonly NodeId[];
}

/** Creates the pictures of the nodes in one run. */
export interface Pictures<V extends Vocabulary = Vocabulary> {
  /**
   * Needed if a picture depends on more than the state of the node. It must observe the run from the start.
   * Absent: the state is enough.
   */
  readonly observer?: Observer<V>;
  /**
   * Returns the picture of a node after an event. Call it after every event in which the node has started,
   * taken a step or written to its disk. If nothing visible has changed, it returns the same object as
   * before.
   */
  draw(node: NodeId, state: V['state']): NodePicture;
}
