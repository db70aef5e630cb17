/**
 * A Raft cluster that a script controls. Actions inject faults, deliver messages or let time pass, and are
 * recorded. Views show the state of the nodes. The IDs of the nodes are 1, 2, 3 and so on, and times are in
 * milliseconds of virtual time.
 */
import { assert } from '../../base/assert.ts';
import type { Request } from '../../consensus/log/command.ts';
import type { Configuration } from '../../consensus/log/configuration.ts';
import type { Entry } from '../../consensus/log/entry.ts';
import type { Value } from '../../consensus/log/value.ts';
import type { Violation } from '../../facts/checker.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import { type Json, NEVER_US } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { LogIndex, RaftState, Role, Term } from '../../systems/raft/node/state.ts';
import {
  type CrashOptions,
  inMicros,
  type IsolateOptions,
  lasting,
  type Lasting,
  type RecoverOptions,
} from './action-options.ts';
import { type Filter, type InFlight, select, describeFilter } from './messages.ts';
import type { Observed } from './observed.ts';
import type { Client, Proposal } from './proposal.ts';
import { Requests } from './requests.ts';
import type { Script } from './script.ts';

/** The limit for `letTalk`. */
const MAX_ROUNDS = 10_000;

/** Receives the results of conditions. */
interface CheckBook {
  /** Records a check that passed. */
  passed(description: string, detail: string): void;
  /** Records a check that failed, and ends the script. */
  failed(description: string, detail: string): never;
}

/** What a cluster consists of. `ScenarioWorld.cluster` creates these parts. */
export interface ClusterParts {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  readonly script: Script;
  readonly observed: Observed;
  /** How far the clock advances before each action. */
  readonly stepUs: Micros;
  readonly checks: CheckBook;
  /** The number of clients in the workload. Clients of the script get higher numbers. */
  readonly clients: number;
}

export class Cluster {
  /** What this cluster shows. Empty if the scenario has only one cluster. */
  readonly name: string;
  readonly nodes: readonly NodeId[];
  private readonly script: Script;
  private readonly observed: Observed;
  private readonly stepUs: Micros;
  private readonly checks: CheckBook;
  private readonly workloadClients: number;
  private readonly requests = new Requests();
  private lastClient: number;

  constructor({ name, nodes, script, observed, stepUs, checks, clients }: ClusterParts) {
    this.name = name;
    this.nodes = nodes;
    this.script = script;
    this.observed = observed;
    this.stepUs = stepUs;
    this.checks = checks;
    this.workloadClients = clients;
    this.lastClient = clients;
  }

  // ---- What happens to nodes ----

  /** Lets the node's election timer expire. Unless it is the leader, it starts an election (Raft §5.2). */
  timeout(node: NodeId): void {
    this.act({ type: 'fireTimer', node: this.known(node), timer: 'election' });
  }

  /**
   * Runs an election with these voters: the node times out, the voters receive its vote requests, and it
   * receives their replies, whether they are votes or rejections. This is for held networks. The other nodes
   * do not learn of the election yet, nor does any node learn its result.
   */
  stand(node: NodeId, voters: readonly NodeId[]): void {
    this.timeout(node);
    const term = this.term(node);
    const isOfThisTerm: Filter['where'] = (message) => message.term === term;
    this.deliverAll({ from: node, to: voters, kind: 'requestVote', where: isOfThisTerm });
    this.deliverAll({ from: voters, to: node, kind: 'requestVoteReply' });
  }

  /** Lets the node's heartbeat timer expire. A leader then sends missing entries or heartbeats. */
  heartbeat(node: NodeId): void {
    this.act({ type: 'fireTimer', node: this.known(node), timer: 'heartbeat' });
  }

  /**
   * Sends a request to this node, which need not be the leader. The request belongs to no client, so checkers
   * can't compare its answer with those of other operations. Use `client` for that.
   */
  propose(node: NodeId, command: Request): Proposal {
    return this.ask(node, command);
  }

  /**
   * Creates a client whose answers are checked against those of all other clients. Default for `number`: the
   * next free one. It must be above the numbers of the workload's clients.
   */
  client(number = this.lastClient + 1): Client {
    assert(
      Number.isInteger(number) && number > this.workloadClients,
      'the number of a client must be above those of the workload',
      number,
    );
    const client = number;
    this.lastClient = Math.max(this.lastClient, client);
    return {
      ask: (node, command, { operation } = {}) =>
        this.ask(node, command, { client, ...(operation === undefined ? {} : { operation }) }),
    };
  }

  /** The node loses its memory but keeps its disk. Messages that it has already sent may still arrive. */
  crash(node: NodeId, options: CrashOptions = {}): void {
    const crash = `disk/${this.known(node)}/crash/${(this.observed.crashes.get(node) ?? 0) + 1}`;
    if (options.keeps !== undefined) this.script.decide(`${crash}/survivors`, options.keeps);
    if (options.torn !== undefined) this.script.decide(`${crash}/torn`, options.torn);
    this.act({ type: 'crash', node, ...lasting('downUs', options.downMs) });
  }

  /** The node starts with the contents of its disk. */
  restart(node: NodeId): void {
    this.act({ type: 'restart', node: this.known(node) });
  }

  /** The node stops for a while, as in a long garbage collection. Events wait until it continues. */
  pause(node: NodeId, forMs: number): void {
    this.act({ type: 'pause', node: this.known(node), forUs: inMicros(forMs) });
  }

  /** The node's disk needs `extraMs` longer to make a write durable. */
  slowDisk(node: NodeId, extraMs: number, { forMs }: Lasting = {}): void {
    const forUs = forMs === undefined ? NEVER_US : inMicros(forMs);
    this.act({ type: 'slowDisk', node: this.known(node), extraUs: inMicros(extraMs), forUs });
  }

  /** Changes the rate of the node's clock, in parts per million. Timers that are set keep their time. */
  drift(node: NodeId, ppm: number): void {
    this.act({ type: 'drift', node: this.known(node), ppm });
  }

  // ---- What happens to links ----

  /** Cuts a link in one direction. Messages in flight on it are lost. */
  cut(from: NodeId, to: NodeId, { forMs }: Lasting = {}): void {
    this.act({ type: 'cut', from: this.known(from), to: this.known(to), ...lasting('forUs', forMs) });
  }

  /** Cuts all links between two sides: the node with its `mates`, and all others. */
  isolate(node: NodeId, { mates = 0, forMs }: IsolateOptions = {}): void {
    this.act({ type: 'isolate', node: this.known(node), mates, ...lasting('forUs', forMs) });
  }

  /** Holds back all messages in one direction, and releases them in order after this time. */
  clog(from: NodeId, to: NodeId, forMs: number): void {
    this.act({ type: 'clog', from: this.known(from), to: this.known(to), forUs: inMicros(forMs) });
  }

  /** Only nodes in the same group can reach each other. A node in no group can't reach any other. */
  partition(...groups: readonly (readonly NodeId[])[]): void {
    for (const group of groups) for (const node of group) this.known(node);
    this.act({ type: 'partition', groups });
  }

  /** Heals everything, and then cuts all links except those between these pairs of nodes. */
  connect(...pairs: readonly (readonly [NodeId, NodeId])[]): void {
    for (const pair of pairs) for (const node of pair) this.known(node);
    this.heal();
    for (const from of this.nodes) {
      for (const to of this.nodes) {
        const isNamed = pairs.some((pair) => pair.includes(from) && pair.includes(to));
        if (from !== to && !isNamed) this.cut(from, to);
      }
    }
  }

  /** Opens all links, and ends all faults of disks. */
  heal(): void {
    this.act({ type: 'heal' });
  }

  /** Injects any other fault, in the form that it has in a plan. */
  fault(action: FaultAction): void {
    this.act(action);
  }

  // ---- Messages in flight ----

  /** Returns the matching messages, oldest first. */
  messages(filter: Filter = {}): readonly InFlight[] {
    return select(this.script.inFlight, filter);
  }

  /**
   * Delivers this message, or the oldest matching one. A message can also be given by its name, such as
   * `1>2/appendEntries/3`. If there is no message with this name, nothing happens, because under a mutant it
   * may never have been sent.
   */
  deliver(what: InFlight | Filter | string): void {
    this.act({ type: 'deliver', message: this.nameOf(what) });
  }

  /** Drops this message, or the oldest matching one. A message given by name may be missing. */
  drop(what: InFlight | Filter | string): void {
    this.act({ type: 'drop', message: this.nameOf(what) });
  }

  /** Delivers all matching messages, oldest first, but not the replies to them. Returns their number. */
  deliverAll(filter: Filter = {}): number {
    const chosen = this.messages(filter);
    for (const message of chosen) this.deliver(message);
    return chosen.length;
  }

  /** Drops all matching messages. Returns their number. */
  dropAll(filter: Filter = {}): number {
    const chosen = this.messages(filter);
    for (const message of chosen) this.drop(message);
    return chosen.length;
  }

  /** Delivers all messages between these nodes, including the replies, until there are none left. */
  letTalk(...nodes: readonly NodeId[]): void {
    for (const node of nodes) this.known(node);
    for (let round = 0; this.deliverAll({ from: nodes, to: nodes }) > 0; round++) {
      assert(round < MAX_ROUNDS, `the nodes still exchange messages after ${MAX_ROUNDS} rounds`, nodes);
    }
  }

  /** Duplicates the next message of this kind. If the network is not held, the copy is `laterMs` later. */
  duplicateNext(from: NodeId, to: NodeId, kind: InFlight['message']['type'], laterMs = 0): void {
    this.decideNext(from, to, kind, 'duplicated', true);
    if (laterMs > 0) this.decideNext(from, to, kind, 'duplicateDelay', inMicros(laterMs));
  }

  /** Drops the next message of this kind on this link. */
  loseNext(from: NodeId, to: NodeId, kind: InFlight['message']['type']): void {
    this.decideNext(from, to, kind, 'lost', true);
  }

  /** Sets the latency of the next message of this kind on this link. This has no effect in a held network. */
  delayNext(from: NodeId, to: NodeId, kind: InFlight['message']['type'], ms: number): void {
    this.decideNext(from, to, kind, 'delay', inMicros(ms));
  }

  /** Returns how many messages of this kind have been sent on this link. */
  sent(from: NodeId, to: NodeId, kind: InFlight['message']['type']): number {
    return this.observed.sent.get(`${this.known(from)}>${this.known(to)}/${kind}`) ?? 0;
  }

  // ---- Time ----

  /** The virtual time since the start, in milliseconds. */
  get nowMs(): number {
    return this.script.nowUs / 1000;
  }

  /** Lets this much time pass. */
  run(ms: number): void {
    this.script.advance(inMicros(ms));
  }

  /**
   * Lets time pass until the condition returns a value other than false, null and undefined, and returns that
   * value. If this does not happen within the time limit, the check fails and the script ends, because the
   * following steps would make no sense.
   */
  until<T>(
    description: string,
    condition: () => T | false | null | undefined,
    limit: { readonly withinMs: number },
  ): T {
    const holds = (): boolean => isSome(condition());
    const startMs = this.nowMs;
    this.requests.beginWait();
    if (!this.script.until(holds, inMicros(limit.withinMs))) {
      return this.checks.failed(
        description,
        [`not within ${limit.withinMs} ms`, ...this.requests.obstacles()].join('; '),
      );
    }
    const found = condition();
    if (!isSome(found)) {
      return this.checks.failed(description, 'the condition changed its result when it was evaluated again');
    }
    this.requests.endWait();
    this.checks.passed(description, `after ${Math.round((this.nowMs - startMs) * 1000) / 1000} ms`);
    return found;
  }

  /**
   * Ends all faults and then the run. Everything is healed, and nodes that are down restart. Clients repeat a
   * test read and a test write until they succeed. Returns whether this and the recovery of the cluster
   * happened within the time limit (Raft §5.4.3). After this call, only views can be used.
   */
  recover({ afterMs = 1, withinMs }: RecoverOptions): boolean {
    return this.script.recover(inMicros(afterMs), inMicros(withinMs));
  }

  /** All violations so far, in the order in which checkers have reported them. */
  violations(): readonly Violation[] {
    return this.script.violations;
  }

  // ---- Views ----

  /**
   * The terms of all entries in the node's log, starting with the first one that is not compacted. If the
   * node is down, this is the log on its disk.
   */
  log(node: NodeId): readonly Term[] {
    const { log } = this.observed.durable(this.known(node));
    return Array.from({ length: log.lastIndex - log.baseIndex }, (_, i) => log.termAt(log.firstIndex + i));
  }

  /** The last index of the node's log, even if it is compacted; 0 if the log is empty. */
  lastIndex(node: NodeId): LogIndex {
    return this.observed.durable(this.known(node)).log.lastIndex;
  }

  /** The last index that the node's newest snapshot covers; 0 if there is no snapshot. */
  snapshotIndex(node: NodeId): LogIndex {
    return this.observed.durable(this.known(node)).snapshot?.index ?? 0;
  }

  /** The newest configuration in the node's log, committed or not. If the node is down: on its disk. */
  configuration(node: NodeId): Configuration {
    return this.observed.configuration(this.known(node));
  }

  /** The logs of all nodes, in the order of their IDs. */
  logs(): readonly (readonly Term[])[] {
    return this.nodes.map((node) => this.log(node));
  }

  /** The entry at an index of the node's log. Undefined if there is none, or if it is compacted. */
  entry(node: NodeId, index: LogIndex): Entry | undefined {
    return this.observed.entry(this.known(node), index);
  }

  term(node: NodeId): Term {
    return this.observed.durable(this.known(node)).currentTerm;
  }

  /** The node that it voted for in its current term. */
  votedFor(node: NodeId): NodeId | null {
    return this.observed.durable(this.known(node)).votedFor;
  }

  isUp(node: NodeId): boolean {
    return this.observed.isUp(this.known(node));
  }

  role(node: NodeId): Role | 'down' {
    return this.state(node)?.role ?? 'down';
  }

  /** The node's commit index; 0 while it is down. */
  commitIndex(node: NodeId): LogIndex {
    return this.state(node)?.commitIndex ?? 0;
  }

  /** The running leader of the highest term. */
  leader(): NodeId | null {
    const [leader] = this.leaders().toSorted((a, b) => this.term(b) - this.term(a) || a - b);
    return leader ?? null;
  }

  /** All running nodes that regard themselves as leaders. */
  leaders(): readonly NodeId[] {
    return this.nodes.filter((node) => this.role(node) === 'leader');
  }

  /** All nodes that have ever become leader of this term. Election Safety allows at most one. */
  leadersOf(term: Term): readonly NodeId[] {
    return this.observed.elections.filter((election) => election.term === term).map(({ node }) => node);
  }

  /** The value of a key in the node's state machine. Null if there is none, or while the node is down. */
  value(node: NodeId, key: string): Value | null {
    const value = this.state(node)?.machine.read(key) ?? null;
    return typeof value === 'boolean' ? null : value;
  }

  private decideNext(from: NodeId, to: NodeId, kind: InFlight['message']['type'], what: string, value: Json): void {
    this.script.decide(`net/${from}>${to}/${kind}/${this.sent(from, to, kind) + 1}/${what}`, value);
  }

  private ask(
    node: NodeId,
    command: Request,
    options: { readonly client?: number; readonly operation?: number } = {},
  ): Proposal {
    const { observed, script } = this;
    const action: FaultAction = { type: 'request', node: this.known(node), command, ...options };
    script.advance(this.stepUs);
    const [request, isReceived] = [script.upcomingRequest, observed.isUp(node)];
    script.act(action);
    return this.requests.add({ node, command, isReceived, answer: () => observed.answer(request) ?? null });
  }

  private state(node: NodeId): RaftState | undefined {
    return this.observed.state(this.known(node));
  }

  private act(action: FaultAction): void {
    this.script.advance(this.stepUs);
    this.script.act(action);
  }

  private nameOf(what: InFlight | Filter | string): string {
    if (typeof what === 'string') return what;
    if ('name' in what) return what.name;
    const [first] = this.messages(what);
    if (first !== undefined) return first.name;
    const names = [...this.script.inFlight.keys()];
    return this.checks.failed(
      `a message in flight: ${describeFilter(what)}`,
      names.length === 0 ? 'no message is in flight' : `in flight: ${names.join(', ')}`,
    );
  }

  private known(node: NodeId): NodeId {
    assert(this.nodes.includes(node), 'no such node in this cluster', node, this.nodes);
    return node;
  }
}

function isSome<T>(value: T | false | null | undefined): value is T {
  return value !== false && value !== null && value !== undefined;
}
