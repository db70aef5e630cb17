/**
 * Remembers one node as it was after its last step, compares it with what it is after the next one, and tells the
 * differences as facts. This is the only place that works out what a step has changed.
 */
import { assert, AssertionError, at } from '../../base/assert.ts';
import type { Micros, NodeEvent, NodeId } from '../../protocol.ts';
import type {
  EntryId,
  FollowerProgress,
  LogEntry,
  Meaning,
  NodeContract,
  NodeState,
  ReadIndex,
  SnapshotState,
} from '../contract.ts';
import type { Facts } from '../facts.ts';
import { isSameConfiguration } from '../quorum.ts';
import type { ConfigurationView, NodeView, Role, SnapshotView } from '../views.ts';
import { FollowersMirror } from './followers-mirror.ts';
import type { JournalMirror } from './journal-mirror.ts';
import { LogMirror, placed } from './log-mirror.ts';
import type { PrefixHashOf, PrefixLog } from './prefix-log.ts';

const NO_VOTES: readonly NodeId[] = [];
const NO_FOLLOWERS: readonly FollowerProgress[] = [];
const NO_READS: readonly ReadIndex[] = [];
const ROLES: readonly Role[] = ['follower', 'candidate', 'leader'];

export class NodeMirror implements NodeView {
  readonly id: NodeId;
  life = 0;
  up = false;
  currentTerm = 0;
  votedFor: NodeId | null = null;
  role: Role = 'follower';
  leader: NodeId | null = null;
  commitIndex = 0;
  lastApplied = 0;
  snapshot: SnapshotView | null = null;
  isWaiting = false;
  replaced: ConfigurationView | null = null;
  readonly log: PrefixLog;
  readonly journal: JournalMirror;
  /** The node itself, which changes in each step; null before its first start. */
  private state: NodeState | null = null;
  private readonly facts: Facts;
  private readonly initial: ConfigurationView;
  private readonly mirrored: LogMirror;
  private readonly followers: FollowersMirror;
  /** Parts of the state at the last comparison. */
  private taken: SnapshotState | null = null;
  private adopted: NodeState['adopted'] = undefined;
  /** The same as a view. Null if the log shows configurations. */
  private used: ConfigurationView | null;
  private votes = 0;
  private preVotes = 0;
  private target: NodeId | null = null;
  private reception: EntryId | null = null;
  private received = 0;
  /** The votes that it has counted in its last election, and the life in which it did. */
  private tally: { readonly term: number; readonly votes: readonly NodeId[]; readonly life: number } | null = null;
  private readonly mayResume: boolean;

  constructor(
    id: NodeId,
    initial: ConfigurationView,
    journal: JournalMirror,
    facts: Facts,
    prefixHashOf: PrefixHashOf,
    {
      logsConfigurations = true,
      resumesLeadership = false,
    }: Pick<NodeContract, 'logsConfigurations' | 'resumesLeadership'>,
  ) {
    this.mayResume = resumesLeadership;
    this.id = id;
    this.initial = initial;
    this.used = logsConfigurations ? null : initial;
    this.journal = journal;
    this.facts = facts;
    this.mirrored = new LogMirror(this, initial, facts, prefixHashOf);
    this.log = this.mirrored.log;
    this.followers = new FollowersMirror(this, facts);
  }

  get configuration(): ConfigurationView {
    return this.used ?? this.mirrored.configuration;
  }

  get probed(): number {
    return this.followers.count('probe');
  }

  get installing(): number {
    return this.followers.count('snapshot');
  }

  get readIndexes(): readonly ReadIndex[] {
    return this.state?.readIndexes ?? NO_READS;
  }

  entryAt(index: number): LogEntry | undefined {
    return this.mirrored.entryAt(index);
  }

  /** How many pieces of this snapshot the node had after its last step. */
  piecesOf({ index, term }: EntryId): number {
    return this.reception?.index === index && this.reception.term === term ? this.received : 0;
  }

  boot(state: NodeState): void {
    const previous = this.configuration;
    this.state = state;
    this.followers.clear();
    this.life++;
    this.up = true;
    this.isWaiting = state.isWaiting ?? false;
    this.votes = 0;
    this.preVotes = 0;
    this.target = null;
    this.takeScalars(state);
    this.takeSnapshot(state.snapshot ?? null);
    this.mirrored.recover(state.log, this.snapshot?.configuration ?? this.initial);
    this.takeAdopted(state);
    this.facts.onBoot(this);
    this.tellConfiguration(previous, state);
  }

  /** Follows a step. `heard` is the meaning of the message that the node received in it. */
  step(event: NodeEvent, heard: Meaning | null): void {
    const { state, facts, commitIndex, lastApplied, currentTerm, role, snapshot } = this;
    if (state === null) throw new AssertionError('only a node that has started takes steps', [this.id]);
    this.replaced = null;
    const { log } = state;
    // A usual step changes at most the end of the log, the commit and applied indexes, and the progress of followers.
    // V8 compares two numbers faster than values that may be null, so -1 stands for no node.
    const isUnusual =
      state.currentTerm !== currentTerm ||
      state.role !== role ||
      (state.leader ?? -1) !== (this.leader ?? -1) ||
      (state.votedFor ?? -1) !== (this.votedFor ?? -1) ||
      (state.snapshot ?? null) !== this.taken ||
      state.adopted !== this.adopted ||
      log.baseIndex + 1 !== this.log.firstIndex ||
      (state.votesGranted?.length ?? 0) !== this.votes ||
      (state.preVotesGranted?.length ?? 0) !== this.preVotes ||
      (state.reception ?? state.transfer ?? this.reception ?? this.target) !== null ||
      this.isWaiting !== (state.isWaiting ?? false);
    let isChanged = isUnusual && this.followUnusual(state, event, heard);
    this.commitIndex = state.commitIndex;
    this.lastApplied = state.lastApplied;
    if (isUnusual || (log.lowestChange ?? 0) <= Math.max(log.lastIndex, this.log.lastIndex)) {
      const { configuration } = this;
      if (this.mirrored.step(log, this.snapshot)) isChanged = true;
      if (this.configuration !== configuration || (isUnusual && !isSameAdopted(state.adopted, this.adopted))) {
        this.tellConfiguration(configuration, state);
      }
    }
    if (this.commitIndex > commitIndex) {
      facts.onCommit(this, commitIndex, role === 'leader' && this.currentTerm === currentTerm);
    }
    if (isUnusual && this.snapshot !== snapshot && this.snapshot !== null && heard?.type !== 'chunk') {
      facts.onSnapshotTaken(this, this.snapshot);
    }
    if (this.role === 'leader') this.followers.follow(state.progress ?? NO_FOLLOWERS, event, heard);
    if (isChanged || this.commitIndex !== commitIndex || this.lastApplied !== lastApplied) {
      facts.onStep(this, currentTerm, commitIndex, lastApplied, snapshot?.index ?? 0);
    }
  }

  /**
   * Copies everything but the log from the node, and tells the facts that come before those of the log. Returns whether
   * the term, vote, role, leader or snapshot has changed.
   */
  private followUnusual(state: NodeState, { nowUs }: NodeEvent, heard: Meaning | null): boolean {
    const { facts, currentTerm, votedFor, role, leader } = this;
    const { isWaiting = false, snapshot = null } = state;
    if (this.isWaiting && !isWaiting) facts.onDiskAwaited(this);
    this.isWaiting = isWaiting;
    this.takeScalars(state);
    const isChanged =
      this.currentTerm !== currentTerm || this.votedFor !== votedFor || this.role !== role || this.leader !== leader;
    if (isChanged) this.tellRole(state, nowUs, { currentTerm, votedFor, role, leader });
    this.tellVotes(state);
    if (isSameSnapshot(snapshot, this.taken)) return isChanged;
    this.takeSnapshot(snapshot);
    if (heard?.type === 'chunk' && this.snapshot !== null) {
      facts.onSnapshotInstalled(this, this.snapshot, this.log.has(this.snapshot.index, this.snapshot.term));
    }
    return true;
  }

  private tellConfiguration(previous: ConfigurationView, state: NodeState): void {
    const used = this.takeAdopted(state);
    this.facts.onConfiguration(this, previous, used);
  }

  /** Returns the configuration that the node itself uses. */
  private takeAdopted({ adopted }: NodeState): ConfigurationView {
    this.adopted = adopted;
    if (adopted === undefined) return this.configuration;
    const used = placed(adopted.configuration, adopted.index);
    if (this.used !== null) {
      this.replaced = this.used;
      this.used = used;
    }
    return used;
  }

  private takeScalars(state: NodeState): void {
    this.currentTerm = state.currentTerm;
    this.votedFor = state.votedFor;
    this.role = state.role;
    this.leader = state.leader;
    this.commitIndex = state.commitIndex;
    this.lastApplied = state.lastApplied;
    const { reception = null } = state;
    this.reception = reception === null ? null : reception.header;
    this.received = reception === null ? 0 : reception.pieces.length;
  }

  private takeSnapshot(snapshot: SnapshotState | null): void {
    this.taken = snapshot;
    if (snapshot === null) {
      this.snapshot = null;
      return;
    }
    const { index, term, stateHash, configuration, configurationIndex } = snapshot;
    this.snapshot = { index, term, stateHash, configuration: placed(configuration, configurationIndex) };
  }

  private tellRole(
    { votesGranted = NO_VOTES, progress = NO_FOLLOWERS }: NodeState,
    nowUs: Micros,
    previous: Pick<NodeView, 'currentTerm' | 'votedFor' | 'role' | 'leader'>,
  ): void {
    const { facts, followers, currentTerm, votedFor, role, leader } = this;
    const isNewTerm = currentTerm !== previous.currentTerm;
    if (isNewTerm) {
      this.votes = 0;
      facts.onTerm(this, previous.currentTerm);
    }
    if (votedFor !== previous.votedFor || (isNewTerm && votedFor !== null)) {
      facts.onVote(this, previous.votedFor, previous.currentTerm);
    }
    if (role !== previous.role || (isNewTerm && role !== 'follower')) {
      assert(ROLES.includes(role), 'the role of a node must be follower, candidate or leader', role);
      const ledBefore = previous.role === 'leader';
      const withoutQuorumUs = ledBefore ? nowUs - followers.quorumHeardUs(this.configuration, nowUs) : 0;
      facts.onRole(this, { from: previous.role, fromTerm: previous.currentTerm, withoutQuorumUs });
      if (ledBefore) followers.clear();
      if (role === 'leader') {
        followers.take(progress, nowUs);
        this.tellLeader(votesGranted);
        followers.compareAll();
      }
    }
    if (leader !== null && (leader !== previous.leader || isNewTerm)) facts.onLeaderNamed(this);
  }

  private tellLeader(votesGranted: readonly NodeId[]): void {
    const { tally, id } = this;
    const resumes = this.mayResume && tally?.term === this.currentTerm && tally.life < this.life;
    // It may have crashed before it counted its own vote.
    const votes = resumes ? [...new Set([id, ...tally.votes])] : votesGranted;
    this.facts.onLeader(this, votes, this.journal, resumes);
  }

  /** Votes, pre-votes and leadership transfers are rare, and cost a comparison each when there are none. */
  private tellVotes({ votesGranted = NO_VOTES, preVotesGranted = null, transfer = null }: NodeState): void {
    const { facts } = this;
    if (votesGranted.length !== this.votes) {
      const { currentTerm: term, life, tally } = this;
      if (tally?.term !== term || tally.life === life) this.tally = { term, votes: votesGranted, life };
      for (let i = this.votes; i < votesGranted.length && this.role !== 'follower'; i++) {
        facts.onVoteCounted(this, at(votesGranted, i), votesGranted);
      }
      this.votes = votesGranted.length;
    }
    const preVotes = preVotesGranted === null ? 0 : preVotesGranted.length;
    if (preVotes !== this.preVotes) {
      this.preVotes = preVotes;
      facts.onPreVotes(this, preVotesGranted);
    }
    const { target: previous } = this;
    const target = transfer === null ? null : transfer.target;
    if (target !== previous) {
      this.target = target;
      facts.onTransfer(this, target, previous);
    }
  }
}

/** A view may return a copy each time. */
function isSameSnapshot(one: SnapshotState | null, other: SnapshotState | null): boolean {
  return (
    one === other ||
    (one !== null && one.index === other?.index && one.term === other.term && one.stateHash === other.stateHash)
  );
}

function isSameAdopted(one: NodeState['adopted'], other: NodeState['adopted']): boolean {
  return (
    one === other ||
    (one !== undefined &&
      other !== undefined &&
      one.index === other.index &&
      isSameConfiguration(one.configuration, other.configuration))
  );
}
