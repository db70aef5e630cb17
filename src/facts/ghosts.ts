/**
 * Remembers what has happened in the whole run, which no single node can know ("ghost state"). Checkers
 * compare the current fact with it. It is updated before the checkers receive a fact.
 *
 * Only the first of several contradicting facts is stored, and it is never replaced. So the order of the
 * checkers does not matter, and the second fact is reported as the violation. There are three exceptions:
 * `leaderTerm` can fall, `snapshotOf` can rise, and `forgetLost` removes prefixes.
 */
import { at } from '../base/assert.ts';
import type { Moment } from '../kernel/observer.ts';
import type { NodeId } from '../protocol.ts';
import { BySession } from './by-session.ts';
import type { Facts } from './facts.ts';
import { NodeBits } from './node-bits.ts';
import { Prefixes } from './prefixes.ts';
import type { Asked, ConfigurationView, JournalView, LogView, NodeView } from './views.ts';

interface Committed {
  readonly term: number;
  readonly prefixHash: number;
  /** The lowest current term of all nodes that have committed it. */
  leaderTerm: number;
  /** The event in which a node first committed it. */
  readonly event: number;
}

interface Applied {
  readonly commandHash: number;
  readonly stateHash: number;
  /** The event in which a node first applied it. */
  readonly event: number;
}

/** The first leader of a term or the first vote in it, and the event in which it became known. */
interface First {
  readonly node: NodeId;
  readonly event: number;
}

/** A configuration in some log, and the hash of the prefix that ends with it. */
interface Placed {
  readonly configuration: ConfigurationView;
  readonly prefixHash: number;
}

export class Ghosts implements Partial<Facts> {
  readonly name = 'ghosts';
  private readonly prefixes = new Prefixes();
  /** The committed log, by index. It has a gap at the start if the cluster starts with a snapshot. */
  private readonly commits: (Committed | undefined)[] = [{ term: 0, prefixHash: 0, leaderTerm: 0, event: 0 }];
  /** The first leader of each term. */
  private readonly leaderByTerm: (First | undefined)[] = [];
  /** The first vote of each node, by voter and term. */
  private readonly votes: ((First | undefined)[] | undefined)[] = [];
  /** The first application of each log entry, by index. */
  private readonly applications: (Applied | undefined)[] = [undefined];
  /** The current leaders of any term, in the order of their elections. */
  private readonly leadersNow: NodeView[] = [];
  private readonly started: NodeView[] = [];
  private readonly startedById: (NodeView | undefined)[] = [];
  private readonly goneNodes = new Set<NodeId>();
  private highestLeaderTerm = 0;
  /** All configurations that any log has had, by index. */
  private readonly placed = new Map<number, Placed[]>();
  /** The committed configurations, in ascending order. The first is the initial one. */
  private readonly committedOnes: ConfigurationView[] = [];
  /** The highest index of a snapshot that each node has ever had on disk. */
  private readonly snapshotOf: (number | undefined)[] = [];
  private readonly bits = new NodeBits();
  /** The log index at which each command of a session first took effect. */
  private readonly effects = new BySession<number>();
  private readonly moment: Moment;
  private readonly tellCommitted: Facts['onConfigurationCommitted'];

  constructor(moment: Moment, tellCommitted: Facts['onConfigurationCommitted']) {
    this.moment = moment;
    this.tellCommitted = tellCommitted;
  }

  /** The hash of the first known prefix that ends with an entry of `term` at `index`. */
  prefixHash(index: number, term: number): number | undefined {
    return this.prefixes.first(index, term)?.hash;
  }

  /** The event in which that prefix first appeared. */
  prefixEvent(index: number, term: number): number | undefined {
    return this.prefixes.first(index, term)?.event;
  }

  /** The nodes that have ever had the prefix with this hash on disk. It ends at `index`. */
  holders(index: number, prefixHash: number): readonly NodeId[] {
    return this.bits.nodesIn(this.prefixes.holderBits(index, prefixHash));
  }

  /** Whether `node` is one of these `holders`. */
  isHolder(node: NodeId, index: number, prefixHash: number): boolean {
    return this.bits.has(this.prefixes.holderBits(index, prefixHash), node);
  }

  /** Whether `node` has ever had this prefix on disk, as log entries or as a snapshot. */
  hasHeld(node: NodeId, index: number, prefixHash: number): boolean {
    return this.isHolder(node, index, prefixHash) || this.hadInSnapshot(node, index, prefixHash);
  }

  /** The number of `nodes` for which `hasHeld` is true. */
  countHeld(nodes: readonly NodeId[], index: number, prefixHash: number): number {
    const holders = this.prefixes.holderBits(index, prefixHash);
    let count = 0;
    for (const node of nodes) if (this.bits.has(holders, node) || this.hadInSnapshot(node, index, prefixHash)) count++;
    return count;
  }

  /** Whether `log` has everything that was committed up to `index`, perhaps compacted. */
  isIn(log: LogView, index: number): boolean {
    if (log.lastIndex < index) return false;
    const shown = Math.max(index, log.firstIndex - 1);
    return this.commits[shown]?.prefixHash === log.prefixHashAt(shown);
  }

  /** The highest index that any node has committed. */
  get committedIndex(): number {
    return this.commits.length - 1;
  }

  committed(index: number): Readonly<Committed> | undefined {
    return this.commits[index];
  }

  /**
   * The highest index that was committed in a term below `term`. A node that commits an index commits all
   * lower ones too, so `leaderTerm` never decreases along the log.
   */
  committedBelow(term: number): number {
    let index = this.commits.length - 1;
    while (index > 0 && (this.commits[index]?.leaderTerm ?? term) >= term) index--;
    return index;
  }

  /** The first node that became leader in `term`. */
  leaderOf(term: number): NodeId | undefined {
    return this.leaderByTerm[term]?.node;
  }

  /** The event in which that node became leader. */
  electionOf(term: number): number | undefined {
    return this.leaderByTerm[term]?.event;
  }

  /** The first node that `voter` is known to have voted for in `term`. */
  voteOf(voter: NodeId, term: number): NodeId | undefined {
    return this.votes[voter]?.[term]?.node;
  }

  /** The event in which that vote became known. */
  voteEvent(voter: NodeId, term: number): number | undefined {
    return this.votes[voter]?.[term]?.event;
  }

  applied(index: number): Applied | undefined {
    return this.applications[index];
  }

  /** The committed configurations in ascending order, starting with the initial one. */
  get configurations(): readonly ConfigurationView[] {
    return this.committedOnes;
  }

  /** The newest committed configuration. Undefined before the first fact. */
  get configuration(): ConfigurationView | undefined {
    return this.committedOnes.at(-1);
  }

  /** The configuration that is valid at a committed index. */
  configurationAt(index: number): ConfigurationView | undefined {
    for (let i = this.committedOnes.length - 1; i >= 0; i--) {
      const configuration = at(this.committedOnes, i);
      if (configuration.index <= index) return configuration;
    }
    return undefined;
  }

  /** The log index at which a command of a session first took effect. */
  effectOf(asked: Asked): number | undefined {
    return this.effects.get(asked);
  }

  /** All nodes that have ever started, in the order of their first starts. */
  get nodes(): readonly NodeView[] {
    return this.started;
  }

  /** Undefined if this node has never started. */
  node(id: NodeId): NodeView | undefined {
    return this.startedById[id];
  }

  /** The nodes that were shut down for good, or that refused their disk and have not started with another one since. */
  get gone(): ReadonlySet<NodeId> {
    return this.goneNodes;
  }

  get leaders(): readonly NodeView[] {
    return this.leadersNow;
  }

  get highestTermLed(): number {
    return this.highestLeaderTerm;
  }

  onCluster(initial: ConfigurationView): void {
    if (this.committedOnes.length === 0) this.committedOnes.push(initial);
  }

  onCrash(node: NodeView): void {
    this.noteNotLeader(node);
  }

  onRetired(node: NodeView): void {
    this.noteNotLeader(node);
    this.goneNodes.add(node.id);
  }

  onRefusedToRun(id: NodeId): void {
    this.goneNodes.add(id);
  }

  onRole(node: NodeView): void {
    if (node.role !== 'leader') this.noteNotLeader(node);
  }

  onLeader(node: NodeView, votes: readonly NodeId[], _journal: JournalView, resumes = false): void {
    if (resumes) this.forgetLost(node);
    if (votes.includes(node.id)) this.noteVote(node.id, node.currentTerm, node.id);
    this.noteLeader(node);
  }

  onVoteCounted({ id, currentTerm }: NodeView, voter: NodeId): void {
    if (voter === id) this.noteVote(id, currentTerm, id);
  }

  onGrantLeft({ id }: NodeView, term: number, candidate: NodeId): void {
    this.noteVote(id, term, candidate);
  }

  onAppend(_node: NodeView, index: number, term: number, prefixHash: number): void {
    this.prefixes.note(index, term, prefixHash, this.moment.event);
  }

  onApply(_node: NodeView, index: number, commandHash: number, stateHash: number): void {
    this.applications[index] ??= { commandHash, stateHash, event: this.moment.event };
  }

  onEffect(_node: NodeView, index: number, asked: Asked, tookEffect: boolean): void {
    if (tookEffect && asked.session > 0 && this.effectOf(asked) === undefined) this.effects.set(asked, index);
  }

  onDurableEntry(id: NodeId, index: number, term: number, prefixHash: number): void {
    const prefix = this.prefixes.note(index, term, prefixHash, this.moment.event);
    prefix.holders = this.bits.with(prefix.holders, id);
  }

  onDurableSnapshot(id: NodeId, index: number): void {
    this.snapshotOf[id] = Math.max(index, this.snapshotOf[id] ?? 0);
  }

  /** If a node starts the run with a snapshot, the entries that it replaces are regarded as committed. */
  onBoot(node: NodeView): void {
    const { id, life, log, currentTerm, configuration } = node;
    if (this.node(id) === undefined) this.started.push((this.startedById[id] = node));
    // The node may have refused its previous disk and got a new one.
    if (this.goneNodes.size > 0) this.goneNodes.delete(id);
    const base = log.firstIndex - 1;
    if (life > 1 || base <= this.committedIndex) return;
    const [term, prefixHash] = [log.termAt(base), log.prefixHashAt(base)];
    this.prefixes.note(base, term, prefixHash, 0);
    this.commits[base] = { term, prefixHash, leaderTerm: currentTerm, event: 0 };
    if (configuration.index <= base) this.commitConfiguration(configuration);
  }

  onConfigurationEntry(_node: NodeView, configuration: ConfigurationView, prefixHash: number): void {
    const placed = this.placed.get(configuration.index);
    const added = { configuration, prefixHash };
    if (placed === undefined) this.placed.set(configuration.index, [added]);
    else if (!placed.some((each) => each.prefixHash === prefixHash)) placed.push(added);
  }

  /**
   * If the log does not show configurations, they become known when a node adopts them, which can be after their
   * commit.
   */
  onConfiguration(node: NodeView): void {
    const { configuration, log } = node;
    const { index } = configuration;
    if (index <= (this.configuration?.index ?? 0) || index < log.firstIndex - 1 || index > log.lastIndex) return;
    const prefixHash = log.prefixHashAt(index);
    this.onConfigurationEntry(node, configuration, prefixHash);
    if (this.commits[index]?.prefixHash === prefixHash) this.commitConfiguration(configuration);
  }

  onCommit(node: NodeView, previous: number): void {
    const { log, currentTerm } = node;
    const last = Math.min(node.commitIndex, log.lastIndex);
    const first = Math.max(Math.min(previous, this.committedIndex), log.firstIndex - 1) + 1;
    for (let index = first; index <= last; index++) {
      const known = this.commits[index];
      if (known === undefined) this.noteCommit(node, index);
      else if (known.leaderTerm > currentTerm) known.leaderTerm = currentTerm;
    }
  }

  private noteCommit({ log, currentTerm }: NodeView, index: number): void {
    const prefixHash = log.prefixHashAt(index);
    this.commits[index] = { term: log.termAt(index), prefixHash, leaderTerm: currentTerm, event: this.moment.event };
    if (this.placed.size > 0) this.noteCommittedConfiguration(index, prefixHash);
  }

  private noteVote(voter: NodeId, term: number, candidate: NodeId): void {
    (this.votes[voter] ??= [])[term] ??= { node: candidate, event: this.moment.event };
  }

  /**
   * A leader that continues after a restart uses the indexes of the entries that it has lost again. This is correct
   * only if no other node has received these entries.
   */
  private forgetLost({ currentTerm, log: { lastIndex } }: NodeView): void {
    const isKnown = (index: number): boolean =>
      this.started.some(
        ({ log }) => index >= log.firstIndex && index <= log.lastIndex && log.termAt(index) === currentTerm,
      );
    for (let index = lastIndex + 1; index <= this.prefixes.lastIndex; index++) {
      if (!isKnown(index)) this.prefixes.forget(index, currentTerm);
    }
  }

  private noteLeader(node: NodeView): void {
    const { currentTerm } = node;
    this.leaderByTerm[currentTerm] ??= { node: node.id, event: this.moment.event };
    if (!this.leadersNow.includes(node)) this.leadersNow.push(node);
    this.highestLeaderTerm = Math.max(this.highestLeaderTerm, currentTerm);
  }

  private noteNotLeader(node: NodeView): void {
    const position = this.leadersNow.indexOf(node);
    if (position >= 0) this.leadersNow.splice(position, 1);
  }

  private noteCommittedConfiguration(index: number, prefixHash: number): void {
    const placed = this.placed.get(index)?.find((each) => each.prefixHash === prefixHash);
    if (placed !== undefined) this.commitConfiguration(placed.configuration);
  }

  private commitConfiguration(configuration: ConfigurationView): void {
    const previous = this.committedOnes.at(-1);
    this.committedOnes.push(configuration);
    if (previous !== undefined) this.tellCommitted(configuration, previous);
  }

  private hadInSnapshot(node: NodeId, index: number, prefixHash: number): boolean {
    return (this.snapshotOf[node] ?? -1) >= index && this.commits[index]?.prefixHash === prefixHash;
  }
}
