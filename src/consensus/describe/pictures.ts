/**
 * Draws nodes from their description. A node's state changes in place, so a picture copies the values that it shows.
 * Log entries are immutable and shared, and become cells when a reader looks at them.
 */
import type { FollowerProgress, LogEntry, NodeContract, NodeState } from '../../facts/contract.ts';
import { Facts } from '../../facts/facts.ts';
import { JournalMirror } from '../../facts/observe/journal-mirror.ts';
import type { Role } from '../../facts/views.ts';
import type { NodeId } from '../../protocol.ts';
import type { LogCell, NodePicture, PeerPicture, Pictures } from '../../system-interface/picture.ts';
import { SharedLog } from '../../system-interface/shared-log.ts';
import type { DescribeCommand } from './log-changes.ts';

export function picturesOf(contract: NodeContract, describeCommand: DescribeCommand): Pictures {
  const journals = new Map<NodeId, JournalMirror>();
  const drawn = new Map<NodeId, Drawn>();
  const views = new Map<unknown, NodeState>();
  let members: readonly NodeId[] = [];
  return {
    observer: {
      booted(node, state, recovered) {
        views.set(state, contract.view(state));
        members = membersOf(contract.members(state));
        if (contract.record === undefined) return;
        const journal = new JournalMirror(node, contract, new Facts(), () => undefined);
        journal.recover(recovered);
        journals.set(node, journal);
      },
      persisted: (node, delta, _then, length) => {
        if (delta.length > 0) journals.get(node)?.write(delta, length);
      },
      durable: (node, length) => {
        journals.get(node)?.durable(length);
      },
    },
    draw(node, state) {
      const view = views.get(state) ?? contract.view(state);
      const before = drawn.get(node);
      const { lastIndex } = view.log;
      const durableIndex = Math.min(journals.get(node)?.durableIndex ?? lastIndex, lastIndex);
      const picture = new ConsensusPicture(view, { durableIndex, members, describeCommand }, before);
      if (before?.state === view && before.picture.shows(picture)) return before.picture;
      drawn.set(node, { state: view, picture, adopted: view.adopted });
      return picture;
    },
  };
}

/** The last picture of a node, and what it was drawn from. */
interface Drawn {
  /** A node that restarts gets another object. */
  readonly state: NodeState;
  readonly picture: ConsensusPicture;
  readonly adopted: NodeState['adopted'];
}

interface Background {
  readonly durableIndex: number;
  /** Of systems whose members never change. */
  readonly members: readonly NodeId[];
  readonly describeCommand: DescribeCommand;
}

class ConsensusPicture implements NodePicture {
  readonly role: Role;
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly durableIndex: number;
  readonly snapshotIndex: number;
  readonly lastIndex: number;
  readonly peers: readonly PeerPicture[];
  readonly members: readonly NodeId[];
  readonly log: SharedLog<LogEntry>;
  private readonly describeCommand: DescribeCommand;

  /** Shares all parts that have not changed with the previous picture. */
  constructor(state: NodeState, { durableIndex, members, describeCommand }: Background, before: Drawn | undefined) {
    const { log, adopted } = state;
    this.role = state.role;
    this.term = state.currentTerm;
    this.votedFor = state.votedFor;
    this.leader = state.leader;
    this.commitIndex = state.commitIndex;
    this.appliedIndex = state.lastApplied;
    this.durableIndex = durableIndex;
    this.snapshotIndex = log.baseIndex;
    this.lastIndex = log.lastIndex;
    this.peers = peersOf(state.progress ?? [], before?.picture.peers ?? noPeers);
    if (before?.adopted === adopted && before !== undefined) this.members = before.picture.members;
    else this.members = adopted === undefined ? members : membersOf(adopted.configuration);
    this.log = logOf(state, before);
    this.describeCommand = describeCommand;
  }

  get firstIndex(): number {
    return this.snapshotIndex + 1;
  }

  cell(index: number): LogCell | null {
    if (index < this.firstIndex || index > this.lastIndex) return null;
    const entry = this.log.entryAt(index);
    return entry === undefined ? null : { index, term: entry.term, text: this.describeCommand(entry.command) };
  }

  sharedUpTo(other: NodePicture): number {
    const isShared = other instanceof ConsensusPicture && other.log === this.log;
    return isShared ? Math.min(other.lastIndex, this.lastIndex) : 0;
  }

  /** Whether it looks the same as another picture of the same life. */
  shows(other: ConsensusPicture): boolean {
    return (
      this.role === other.role &&
      this.term === other.term &&
      this.votedFor === other.votedFor &&
      this.leader === other.leader &&
      this.commitIndex === other.commitIndex &&
      this.appliedIndex === other.appliedIndex &&
      this.durableIndex === other.durableIndex &&
      this.snapshotIndex === other.snapshotIndex &&
      this.lastIndex === other.lastIndex &&
      this.log === other.log &&
      this.peers === other.peers &&
      this.members === other.members
    );
  }
}

const noPeers: readonly PeerPicture[] = [];

function membersOf({ voters, oldVoters, learners }: ReturnType<NodeContract['members']>): readonly NodeId[] {
  return [...new Set([...voters, ...(oldVoters ?? []), ...learners])].sort((one, other) => one - other);
}

/** Only entries from `lowestChange` on can differ from the previous picture. */
function logOf(state: NodeState, before: Drawn | undefined): SharedLog<LogEntry> {
  const { baseIndex, lastIndex, lowestChange = baseIndex + 1 } = state.log;
  const firstIndex = baseIndex + 1;
  const from = before?.state === state ? Math.max(lowestChange, firstIndex) : firstIndex;
  const known = before?.picture.log ?? new SharedLog<LogEntry>(firstIndex);
  return from > lastIndex ? known : known.changed(from, lastIndex, firstIndex, (index) => state.log.entryAt(index));
}

function peersOf(progress: readonly FollowerProgress[], before: readonly PeerPicture[]): readonly PeerPicture[] {
  const isSame = progress.length === before.length && progress.every((each, i) => isShownBy(before[i], each));
  if (isSame) return before;
  return progress.map(({ id, nextIndex, matchIndex, mode }) => ({ node: id, nextIndex, matchIndex, mode }));
}

function isShownBy(peer: PeerPicture | undefined, { id, nextIndex, matchIndex, mode }: FollowerProgress): boolean {
  return peer?.node === id && peer.mode === mode && peer.nextIndex === nextIndex && peer.matchIndex === matchIndex;
}
