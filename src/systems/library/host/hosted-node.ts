/**
 * A node of a Raft library. The host translates the events of the simulated world into calls of the library, and what
 * the library requests into effects.
 */
import type { Log } from '../../../consensus/log/log.ts';
import type { Configuration, SnapshotState } from '../../../facts/contract.ts';
import { isVoter } from '../../../facts/quorum.ts';
import type { Role } from '../../../facts/views.ts';
import type { BootContext, Micros, NodeId } from '../../../protocol.ts';
import { checkNode } from '../check-definition.ts';
import type {
  LibraryHost,
  LibraryMembers,
  LibraryNode,
  LibraryRecord,
  LibrarySettings,
  MessageAbout,
  RaftLibrary,
  RecoveredDisk,
} from '../library.ts';
import { librarySettings } from '../settings.ts';
import type {
  Hosted,
  HostedChange,
  HostedEffect,
  HostedEvent,
  HostedRecord,
  HostedSignal,
  HostedState,
} from '../vocabulary.ts';
import { Callbacks } from './callbacks.ts';
import { Clientele } from './clientele.ts';
import { type Adopted, checkedMembers } from './member-history.ts';
import { checkReceiver, messageOf } from './message-of.ts';
import { isSteady, nodeRandom } from './node-random.ts';
import type { Proposals } from './proposals.ts';
import { type Applied, Replica } from './replica.ts';
import { Ticks } from './ticks.ts';
import { Votes } from './votes.ts';
import { WriteWait } from './write-wait.ts';

export class HostedNode implements LibraryHost, HostedState {
  readonly id: NodeId;
  readonly nodes: readonly NodeId[];
  readonly initial: Configuration;
  readonly members: LibraryMembers;
  readonly settings: LibrarySettings;
  readonly disk: RecoveredDisk;
  readonly random: () => number;
  readonly seed: number | null;

  currentTerm = 0;
  votedFor: NodeId | null = null;
  role: Role = 'follower';
  leader: NodeId | null = null;
  commitIndex = 0;
  /**
   * Only updated when the node waits for no write, like the role: the library may have become leader with the previous
   * members.
   */
  adopted: Adopted;
  /**
   * By how many entries the commit index of the library exceeds the log that it has written. `check-adapter` reports
   * that.
   */
  commitAhead = 0;
  lines: readonly string[] = [];

  private readonly snapshotEntries: number;
  private readonly canCampaign: boolean;
  readonly library: LibraryNode;
  private readonly replica: Replica;
  private readonly clients: Clientele;
  private readonly tickTimer: HostedEffect;
  private nowUs: Micros;
  /** Null: the library has no leases, so it can miss ticks. */
  private readonly ticks: Ticks | null;
  private readonly votes: Votes;
  private effects: HostedEffect[] = [];
  private readonly callbacks: Callbacks;
  private readonly wait = new WriteWait();
  /** The last term and vote that the node has written. */
  private written: (HostedChange & { readonly type: 'hardState' }) | null = null;

  constructor(library: RaftLibrary, context: BootContext<Hosted>, disk: RecoveredDisk, proposals: Proposals) {
    const { id, nodes, settings, nowUs } = context;
    this.id = id;
    this.nodes = nodes;
    this.initial = { voters: settings.voters ?? nodes, oldVoters: null, learners: settings.learners };
    this.settings = librarySettings(settings);
    this.snapshotEntries = settings.snapshotEntries;
    this.canCampaign = library.features?.includes('campaign') ?? false;
    this.disk = disk;
    const seed = context.drawSeed?.() ?? 0;
    this.random = nodeRandom(seed, nodes.length);
    this.seed = isSteady(seed) ? null : seed;
    this.callbacks = new Callbacks(
      this.seed !== null && library.features?.includes('late-callbacks') === true ? this.random : null,
    );
    this.nowUs = nowUs;
    this.votes = new Votes(id);
    const { tickUs, leaseReads } = this.settings;
    this.ticks = leaseReads ? new Ticks(tickUs, nowUs) : null;
    this.tickTimer = { type: 'setTimer', timer: 'tick', minUs: tickUs, maxUs: tickUs };
    this.replica = new Replica(this.initial, disk, proposals);
    this.adopted = this.replica.members.current;
    this.members = this.adopted.configuration;
    this.log.beginStep();
    this.clients = new Clientele(this, this.replica, proposals, settings);
    this.library = library.start(this);
    checkNode(this.library, library.features ?? []);
    if (this.library.tick !== undefined) this.request(this.tickTimer);
    // Whatever else the library has decided since, such as to lead a cluster of one node, shows in the first step.
    this.currentTerm = this.written?.term ?? disk.term;
    this.votedFor = this.written === null ? disk.vote : this.written.votedFor;
    this.commitIndex = Math.max(this.lastApplied, disk.commit);
  }

  get log(): Log {
    return this.replica.log;
  }

  get lastApplied(): number {
    return this.replica.lastApplied;
  }

  get snapshot(): SnapshotState | null {
    return this.replica.snapshot;
  }

  get voters(): readonly NodeId[] {
    return this.members.voters;
  }

  get votesGranted(): readonly NodeId[] {
    return this.votes.granted;
  }

  get preVotesGranted(): readonly NodeId[] | null {
    return this.votes.preGranted;
  }

  get transfer(): { readonly target: NodeId } | null {
    return this.clients.transfer;
  }

  get readIndexes(): Clientele['readIndexes'] {
    return this.clients.readIndexes;
  }

  /** Also true while a callback is outstanding, because the library may do nothing else before it. */
  get isWaiting(): boolean {
    return this.wait.isBlocked || this.callbacks.areAwaited;
  }

  /** The effects of the start. */
  started(): readonly HostedEffect[] {
    return this.effects;
  }

  step(event: HostedEvent): readonly HostedEffect[] {
    const effects: HostedEffect[] = [];
    this.effects = effects;
    // An event that was deferred is handled later than it arrived.
    this.nowUs = event.nowUs;
    this.log.beginStep();
    this.clients.beginStep();
    if (this.lines.length > 0) this.lines = [];
    if (event.type === 'timer' && event.timer === 'tick') effects.push(this.tickTimer);
    if (event.type === 'resumed' && event.signal.type !== 'stored') this.resume(event.signal);
    else if (!this.wait.defers(event)) this.handle(event);
    return effects;
  }

  stop(): void {
    this.library.stop?.();
  }

  request(effect: HostedEffect): void {
    this.effects.push(effect);
  }

  // ---- The library calls these methods ----

  now(): Micros {
    return this.nowUs;
  }

  send(to: NodeId, body: unknown, about: MessageAbout): void {
    checkReceiver(to, this);
    if (this.wait.isBlocked) this.wait.postpone(() => this.send(to, body, about));
    else this.request({ type: 'send', to, message: messageOf(about, body) });
  }

  write(records: readonly LibraryRecord[], done?: () => void): void {
    if (this.wait.isBlocked) {
      this.wait.postpone(() => this.write(records, done));
      return;
    }
    const changes = records.map((record) => this.replica.changeOf(record));
    this.takeWritten(changes);
    const delta: readonly HostedRecord[] = changes.length === 0 ? [] : [{ type: 'batch', records: changes }];
    if (done === undefined) {
      if (delta.length > 0) this.request({ type: 'persist', delta, then: [] });
      return;
    }
    const signal: HostedSignal = { type: 'stored', write: this.callbacks.add(done) };
    this.request({ type: 'persist', delta, then: [{ type: 'resume', signal }] });
  }

  writeAndWait(records: readonly LibraryRecord[]): void {
    if (this.wait.isBlocked) {
      this.wait.postpone(() => this.writeAndWait(records));
      return;
    }
    if (records.length === 0) return;
    const changes = records.map((record) => this.replica.changeOf(record));
    const delta: readonly HostedRecord[] = [{ type: 'batch', records: changes }];
    this.request({ type: 'persist', delta, then: [{ type: 'resume', signal: { type: 'continue' } }] });
    // What the library has applied is committed, although its status is not known yet.
    this.commitIndex = Math.max(this.commitIndex, this.lastApplied);
    // Until the write is durable, nobody sees what else the node has done in this event.
    this.wait.block(() => this.takeWritten(changes));
  }

  apply(index: number, data: string | null): void {
    if (this.wait.isBlocked) this.wait.postpone(() => this.apply(index, data));
    else this.reportApplied(this.replica.apply(index, data));
  }

  useMembers(index: number, members: LibraryMembers): void {
    if (this.wait.isBlocked) this.wait.postpone(() => this.useMembers(index, members));
    else this.replica.members.use(index, checkedMembers(members, this.nodes));
  }

  confirmRead(id: number, index: number): void {
    if (this.wait.isBlocked) this.wait.postpone(() => this.confirmRead(id, index));
    else this.clients.confirmRead(id, index);
  }

  wakeAt(us: Micros): void {
    const delayUs = Math.max(0, Math.ceil(us - this.nowUs));
    this.request({ type: 'setTimer', timer: 'wake', minUs: delayUs, maxUs: delayUs });
  }

  note(line: string): void {
    this.lines = [...this.lines, line];
  }

  // ---- Events ----

  private handle(event: HostedEvent): void {
    this.ticks?.makeUp(this.nowUs, () => {
      this.library.tick?.();
    });
    // After the step in which the entries were applied, so that everybody sees them before they are dropped.
    if (this.replica.isSnapshotDue(this.snapshotEntries)) this.clients.compact();
    switch (event.type) {
      case 'message':
        this.votes.count(event.from, event.message, this.role === 'candidate' ? this.currentTerm : null);
        this.library.receive(event.from, event.message.body);
        break;
      case 'timer':
        this.expire(event.timer);
        break;
      case 'request':
        this.clients.handle(event.request, event.command);
        break;
      case 'resumed':
        if (event.signal.type === 'stored') this.callbacks.stored(event.signal.write);
    }
    if (!this.wait.isBlocked) this.refresh();
  }

  private expire(timer: string): void {
    switch (timer) {
      case 'tick':
        this.callbacks.makeUp();
        if (this.ticks?.isDue(this.nowUs) !== false) this.library.tick?.();
        break;
      case 'wake':
        this.callbacks.makeUp();
        this.library.wake?.();
        break;
      case 'election':
        if (this.canCampaign && isVoter(this.adopted.configuration, this.id)) this.library.campaign?.();
        break;
      default:
        this.clients.expire(timer);
    }
  }

  private resume(signal: HostedSignal): void {
    if (signal.type === 'continue') this.unblock();
    else if (signal.type === 'deferred') {
      this.handle(signal.event);
      this.wait.eventHandled();
    }
    // Events that have come up while the node waited are handled one by one.
    const event = this.wait.nextEvent;
    if (event !== undefined) this.request({ type: 'resume', signal: { type: 'deferred', event } });
  }

  /** The write that the node waited for is durable. The node continues until it must wait again. */
  private unblock(): void {
    this.wait.unblock();
    if (this.wait.isBlocked) this.showWritten();
    else this.refresh();
  }

  private takeWritten(changes: readonly HostedChange[]): void {
    for (const change of changes) {
      this.replica.take(change);
      if (change.type === 'hardState') this.written = change;
    }
  }

  /**
   * Shows what is durable so far: the log may contain entries of a new leader already. The rest of the status depends
   * on the next write.
   */
  private showWritten(): void {
    this.commitIndex = Math.max(this.commitIndex, this.lastApplied);
    const { written, library } = this;
    const isNewTerm = written !== null && written.term > this.currentTerm;
    if (!isNewTerm && (this.role !== 'leader' || library.status().role === 'leader')) return;
    this.changeRole('follower');
    this.role = 'follower';
    if (!isNewTerm) return;
    this.currentTerm = written.term;
    this.votedFor = written.votedFor;
    this.leader = null;
  }

  // ---- The state of the library ----

  private refresh(): void {
    const { term, vote, role: ofLibrary, leader, commit } = this.library.status();
    const role = ofLibrary === 'preCandidate' ? 'follower' : ofLibrary;
    if (role !== this.role || term !== this.currentTerm) this.changeRole(role);
    this.votes.changePreCandidacy(ofLibrary === 'preCandidate');
    this.currentTerm = term;
    this.votedFor = vote;
    this.role = role;
    this.leader = leader;
    this.adopted = this.replica.members.current;
    // The library may have committed entries that it has not written yet. They appear with their write.
    this.commitAhead = Math.max(0, commit - this.log.lastIndex);
    this.commitIndex = Math.max(this.commitIndex, this.log.baseIndex, Math.min(commit, this.log.lastIndex));
    this.reportApplied(this.replica.applyEmptyUpTo(this.commitIndex));
    this.clients.endStep();
  }

  private changeRole(role: Role): void {
    if (this.role === 'leader') this.clients.deposed();
    this.votes.changeRole(role, this.adopted.configuration);
    if (role === 'leader') this.request(cancelElectionTimer);
  }

  private reportApplied(applied: readonly Applied[]): void {
    for (const { index, proposal, value, stateHash } of applied) {
      this.request({ type: 'apply', index, command: proposal?.command ?? null, stateHash });
      if (proposal !== null) this.clients.applied(proposal.data, index, value);
    }
  }
}

/** Attacks regard this effect as the moment at which a node becomes leader. */
const cancelElectionTimer: HostedEffect = { type: 'cancelTimer', timer: 'election' };
