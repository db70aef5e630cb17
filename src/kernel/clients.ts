/**
 * Which operations clients start, and when. The system's workload defines the commands, `attempts.ts` gets them done,
 * and checkers judge the answers.
 *
 * Client 0 is the probe. It reads from each node when all links are open again. After the heal, it sends the test
 * requests of the system one after the other, and repeats each until it succeeds. The operator, if there is one,
 * has the number after the last client. It has one operation at a time, and retries it until the result is
 * certain. `recovery.ts` says what happens after the heal.
 */
import { at } from '../base/assert.ts';
import type { Answer, Micros, NodeId, RequestId } from '../protocol.ts';
import { type AttemptHost, Attempts, operationOf } from './attempts.ts';
import type { Choices } from './choices.ts';
import { charactersOf, Client, type Drawn, type Operation } from './client.ts';
import type { ClientLinks } from './client-links.ts';
import { nextOperation } from './decisions/next-operation.ts';
import { pace } from './decisions/pace.ts';
import type { FaultAction } from './plan.ts';
import type { WorkloadSettings } from './plan-parts.ts';
import { PlayedClients } from './played-clients.ts';
import { Rotation } from './rotation.ts';
import type { Workload } from './workload.ts';

export const PROBE = 0;
/** The most operations of one client that are under way in an open loop. Further operations are skipped. */
const OPEN_LIMIT = 64;

/** What the world does for clients. */
export interface ClientHost extends AttemptHost {
  push(timeUs: Micros, client: Client): void;
}

export class Clients {
  private readonly settings: WorkloadSettings;
  private readonly workload: Workload;
  private readonly host: ClientHost;
  /** By number. The operator is the last. */
  private readonly clients: readonly Client[];
  private readonly probe: Client;
  private readonly operator: Client | undefined;
  private readonly attempts: Attempts;
  private phase: 'working' | 'resting' | 'testing' = 'working';
  private isClosing = false;
  private probesDone = 0;
  /** How often clients have read from all nodes. */
  private readRounds = 0;
  private ordered: FaultAction[] = [];
  private readonly retired = new Set<NodeId>();
  readonly played: PlayedClients;

  constructor(
    settings: WorkloadSettings,
    workload: Workload,
    nodes: readonly NodeId[],
    choices: Choices,
    host: ClientHost,
  ) {
    this.settings = settings;
    this.workload = workload;
    this.host = host;
    this.attempts = new Attempts(settings, nodes, host, (client, operation, answer) =>
      this.ended(client, operation, answer),
    );
    this.played = new PlayedClients(host.hooks);
    this.clients = charactersOf(settings, workload, nodes).map((character, i) => {
      const patience = character.role === 'client' && i % 2 === 0 ? settings.attemptsPerNode : 1;
      const rotation = new Rotation(nodes, this.retired, i % nodes.length, patience);
      return new Client(i, character, rotation, choices.of(`client/${i}`));
    });
    this.probe = at(this.clients, PROBE);
    this.operator = this.clients.find(({ character }) => character.role === 'operator');
  }

  get links(): ClientLinks {
    return this.attempts.links;
  }

  get probesSucceeded(): boolean {
    return this.phase === 'testing' && this.probesDone === this.workload.probes.length;
  }

  /** Whether an operation of the operator or of the probe is still under way. */
  get areBusy(): boolean {
    return this.probe.open.length > 0 || (this.operator !== undefined && this.operator.open.length > 0);
  }

  get hasOrders(): boolean {
    return this.ordered.length > 0;
  }

  /**
   * Returns the faults that scripts have requested when operations returned, each once. They must be executed
   * at once.
   */
  takeOrders(): readonly FaultAction[] {
    const taken = this.ordered;
    this.ordered = [];
    return taken;
  }

  retire(node: NodeId): void {
    this.retired.add(node);
  }

  start(): void {
    for (const client of this.clients) if (client !== this.probe) this.scheduleNext(client);
  }

  /** Clients start no more operations, and send nothing until `resume`. */
  rest(): void {
    this.phase = 'resting';
    this.attempts.areSuspended = true;
    this.links.calm();
    for (const client of this.clients) client.nextUs = null;
    for (const read of this.probe.open.slice()) this.attempts.giveUp(this.probe, read);
  }

  /** Clients finish the operations that are under way, and the probes begin. */
  resume(): void {
    this.phase = 'testing';
    this.attempts.areSuspended = false;
    if (this.workload.probes.length > 0) this.probe.nextUs = this.host.nowUs;
    for (const client of this.clients) this.rearm(client);
  }

  /** The operator sends its last requests. */
  close(): void {
    this.isClosing = true;
    if (this.operator?.open.length === 0) this.closeNext(this.operator);
  }

  /**
   * Reads from each of these nodes. Before the heal, each read has a single attempt, and nothing happens while
   * earlier reads are under way. After the heal, they are repeated until they succeed.
   */
  readFrom(nodes: readonly NodeId[]): void {
    const { probe, workload } = this;
    const isLast = this.phase === 'testing';
    if (!isLast && (probe.open.length > 0 || this.settings.clients === 0)) return;
    this.readRounds++;
    for (const node of nodes) {
      for (const command of workload.reads?.(isLast, this.readRounds) ?? []) {
        this.attempts.begin(probe, ++probe.drawn, command, node, isLast ? Infinity : 1);
      }
    }
    this.rearm(probe);
  }

  /** A queue entry of the client has come up. Returns whether the client has something to do. */
  due(client: Client): boolean {
    const verdict = client.alarm.surface(this.host.nowUs);
    if (typeof verdict !== 'number') return verdict === 'due' && this.phase !== 'resting';
    this.host.push(verdict, client);
    return false;
  }

  /** Handles everything that is due: attempts that have timed out, retries, and the next operation. */
  act(client: Client): void {
    this.attempts.continue(client);
    if (client.nextUs !== null && client.nextUs <= this.host.nowUs) this.invoke(client);
    this.rearm(client);
  }

  /** Whether the client still waits for the answer to this attempt. */
  awaits(client: Client, request: RequestId): boolean {
    return operationOf(client, request) !== undefined;
  }

  /** The client receives the answer to an attempt that it waits for. */
  answered(client: Client, request: RequestId, answer: Answer): void {
    this.attempts.answered(client, request, answer);
    this.rearm(client);
  }

  private invoke(client: Client): void {
    const { script, role, loop } = client.character;
    const ordinal = ++client.drawn;
    if (role === 'probe') {
      client.nextUs = null;
      this.attempts.begin(client, ordinal, at(this.workload.probes, this.probesDone));
      return;
    }
    if (loop === 'open') this.scheduleNext(client);
    else client.nextUs = null;
    const operation = client.choices.decide(nextOperation, ordinal, (draw) => script.operation(ordinal, draw));
    if (!this.prepared(client, { ordinal, operation }) && loop === 'closed') this.scheduleNext(client);
  }

  /** Starts a drawn operation, or its prelude. Returns false if it is skipped. */
  private prepared(client: Client, drawn: Drawn): boolean {
    if (drawn.operation === null || client.prelude !== null || client.open.length >= OPEN_LIMIT) return false;
    const command = client.character.script.prelude?.() ?? null;
    if (command === null) return this.framed(client, drawn);
    const operation = this.attempts.begin(client, drawn.ordinal + client.preludes, command);
    client.preludes++;
    client.prelude = { operation, followedBy: drawn };
    return true;
  }

  /** Starts a drawn operation after the script has completed it. Returns false if it is skipped. */
  private framed(client: Client, { ordinal, operation }: Drawn): boolean {
    const { script } = client.character;
    const command = script.frame === undefined ? operation : script.frame(operation);
    if (command === null) return false;
    this.attempts.begin(client, ordinal + client.preludes, command);
    return true;
  }

  /** Decides what the client does next. */
  private ended(client: Client, operation: Operation, answer: Answer): void {
    const { role, script, loop } = client.character;
    if (role === 'probe') {
      if (operation.node !== null) return;
      if (answer.type === 'ok') this.probesDone++;
      if (this.probesDone < this.workload.probes.length) client.nextUs = this.host.nowUs;
      return;
    }
    for (const action of script.returned?.(operation.command, answer) ?? NONE) this.ordered.push(action);
    const isFollowed = this.followUp(client, operation, answer);
    if (role === 'operator' && this.isClosing) this.closeNext(client);
    if (loop === 'closed' && !isFollowed && this.phase === 'working') this.scheduleNext(client);
  }

  private closeNext(operator: Client): void {
    const command = operator.character.script.closing?.() ?? null;
    if (command !== null) this.attempts.begin(operator, ++operator.drawn + operator.preludes, command);
    this.rearm(operator);
  }

  /**
   * Starts the operation that has waited for this prelude, if the prelude succeeded. Returns whether one has
   * started.
   */
  private followUp(client: Client, ended: Operation, answer: Answer): boolean {
    if (client.prelude?.operation !== ended) return false;
    const { followedBy } = client.prelude;
    client.prelude = null;
    return answer.type === 'ok' && this.phase === 'working' && this.framed(client, followedBy);
  }

  private scheduleNext(client: Client): void {
    client.nextUs = this.host.nowUs + client.choices.decide(pace, client.drawn + 1, client.character.pace);
    this.rearm(client);
  }

  private rearm(client: Client): void {
    let dueUs = client.nextUs;
    for (const { deadlineUs } of client.open) if (dueUs === null || deadlineUs < dueUs) dueUs = deadlineUs;
    if (dueUs === null) {
      client.alarm.cancel();
      return;
    }
    // After a rest, some deadlines have passed.
    dueUs = Math.max(dueUs, this.host.nowUs);
    if (client.alarm.set(dueUs)) this.host.push(dueUs, client);
  }
}

const NONE: readonly FaultAction[] = [];
