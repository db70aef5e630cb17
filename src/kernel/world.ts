/**
 * The state of a run: the queue, virtual time, the digest, the observers, the network, the clients, and each
 * node's process with its disk, clock and timers. Effects and faults change it.
 */
import { assert, AssertionError } from '../base/assert.ts';
import { Digest, digestJson, hashText } from '../base/digest.ts';
import { EventQueue } from '../base/event-queue.ts';
import type { Micros, NodeId, Protocol, RequestId } from '../protocol.ts';
import { Alarm } from './alarm.ts';
import type { Choices } from './choices.ts';
import { type ClientHost, Clients } from './clients.ts';
import { nodeSeed } from './decisions/node-seed.ts';
import { timeout } from './decisions/timeout.ts';
import type { FaultHost } from './faults/fault-host.ts';
import { type FaultTypes, faultTypes, typeOf } from './faults/fault-types.ts';
import { type Hooks, hooksOf } from './hooks.ts';
import { type Envelope, Network, type NetworkHost } from './network.ts';
import { NodeProcess, type NodeTimer } from './node-process.ts';
import type { DiskFailure, Moment, Observer } from './observer.ts';
import { type KindNumber, OCCURRENCES } from './occurrence.ts';
import type { FaultAction, Plan, Reseed } from './plan.ts';
import type { Json } from './plan-parts.ts';
import type { Task } from './tasks.ts';
import { type Point, Triggers } from './triggers.ts';
import type { Workload } from './workload.ts';

/** What the simulator needs to know about the system under test. */
export interface SimulatedSystem {
  readonly protocol: Protocol;
  readonly workload: Workload;
  readonly points: { readonly [name: string]: Point };
  /** The parsed settings of the protocol. */
  readonly settings: unknown;
  /** The parsed initial journal of each node. */
  readonly journals: ReadonlyMap<NodeId, readonly unknown[]>;
  /** Like `System.corrupt`. */
  readonly corrupt?: (record: unknown, ordinal: number) => unknown;
  /** Like `System.services`. Absent: none. */
  readonly services?: readonly NodeId[];
  /** The types of faults that may occur. Absent: all types in `faults/fault-types.ts`. */
  readonly faultTypes?: FaultTypes;
}

/** Creates the observers of a run. They may keep the `Moment`. */
export type Watchers = (moment: Moment) => readonly Observer[];

export class World implements Moment, NetworkHost, ClientHost, FaultHost {
  readonly plan: Plan;
  readonly subject: SimulatedSystem;
  readonly choices: Choices;
  readonly hooks: Hooks;
  readonly queue = new EventQueue<Task>();
  readonly digest = new Digest();
  readonly network: Network;
  readonly clients: Clients;
  readonly triggers: Triggers;
  readonly processes: readonly NodeProcess[];
  private readonly byId: NodeProcess[] = [];
  private readonly faultTypes: FaultTypes;
  nowUs: Micros = 0;
  event = 0;
  cause = 0;
  /** How often all faults were healed. */
  heals = 0;
  /** The node whose effects are being executed. */
  executing: NodeId | null = null;
  /** The chaos is over, so no fault of the plan happens any more. */
  healed = false;
  /** The system has recovered after the heal, so the run is over. */
  isRecovered = false;
  /** The longest time from the heal to the end of the run. */
  calmUs: Micros;
  freeSinceUs: Micros;
  /** When clients may next read from all nodes. */
  private nextReadsUs: Micros = 0;
  private readonly reseeds: readonly Reseed[];
  private nextReseed = 0;

  constructor(plan: Plan, subject: SimulatedSystem, choices: Choices, observers: Watchers, reseeds: readonly Reseed[]) {
    this.plan = plan;
    this.calmUs = plan.phases.calmUs;
    this.subject = subject;
    this.faultTypes = subject.faultTypes ?? faultTypes;
    this.choices = choices;
    this.freeSinceUs = choices.isStill || plan.network.held ? Infinity : 0;
    this.reseeds = reseeds;
    this.hooks = hooksOf(observers(this));
    const named = choices.named || plan.network.held || plan.faults.some((fault) => 'message' in fault);
    this.network = new Network(plan.nodes, plan.network, subject.protocol, choices, named, this);
    this.processes = plan.nodes.map(
      (id) => new NodeProcess(id, plan, subject.journals.get(id) ?? [], subject.protocol, choices),
    );
    for (const process of this.processes) this.byId[process.id] = process;
    const { workload } = plan;
    this.clients = new Clients(
      workload,
      subject.workload,
      plan.nodes.filter((id) => !this.isService(id)),
      choices,
      this,
    );
    this.triggers = new Triggers(plan.faults, subject.points);
  }

  /** Whether this node is not part of the system under test, so that faults don't affect it. */
  isService(id: NodeId): boolean {
    return this.subject.services?.includes(id) ?? false;
  }

  process(id: NodeId): NodeProcess {
    const process = this.byId[id];
    if (process === undefined) throw new AssertionError('no such node', [id]);
    return process;
  }

  push(timeUs: Micros, task: Task): void {
    this.queue.push(timeUs, this.event, task);
  }

  /** A queue entry has an effect, so a new event begins. `kind` and `node` go into the digest. */
  begin(cause: number, kind: KindNumber, node: number): void {
    this.event++;
    this.cause = cause;
    this.hooks.began?.(OCCURRENCES[kind]);
    this.digest.word(this.nowUs | 0);
    this.digest.word((kind << 24) ^ node);
    if (this.nextReseed < this.reseeds.length) this.reseedIfDue();
  }

  private reseedIfDue(): void {
    const reseed = this.reseeds[this.nextReseed];
    if (reseed === undefined || this.event < reseed.atEvent) return;
    this.wakeUp();
    this.choices.reseed(reseed.seed);
    this.nextReseed++;
  }

  /** Injects a fault now. `subject` is the node at which its trigger fired. */
  inject(fault: FaultAction, subject: NodeId | null): void {
    digestJson(fault, this.digest);
    this.hooks.fault?.(fault, subject, this.plan.nodes);
    typeOf(fault, this.faultTypes).inject(this, fault, (target) => {
      if (target !== 'subject') return target;
      assert(subject !== null, 'only a triggered fault has a subject');
      return subject;
    });
  }

  /** Calls `end` after `forUs`, unless a heal ends the fault before. */
  endLater(forUs: Micros, end: () => void): void {
    this.push(this.nowUs + forUs, { type: 'faultEnd', heals: this.heals, end });
  }

  /** Ends all faults of links and disks. */
  healFaults(): void {
    this.heals++;
    this.network.heal(this.nowUs);
    for (const type of Object.values(this.faultTypes)) type.heal?.(this);
  }

  /**
   * The end of the chaos: ends all faults, restarts every node that can run, and disables the remaining
   * faults of the plan.
   */
  healAll(): void {
    this.healed = true;
    this.healFaults();
    for (const process of this.processes) {
      if (process.pausedUntilUs > 0) this.unpause(process);
      if (!process.up) this.restart(process, this.nowUs);
      const syncedUs = process.disk.calm(this.nowUs);
      if (syncedUs !== undefined) this.push(syncedUs, process.disk);
    }
    this.network.calm(this.nowUs);
    this.wakeUp();
    this.triggers.disarm();
  }

  /**
   * Schedules a boot. It is skipped if by then the node is up or has been up, has refused to start, or was
   * switched off for good.
   */
  restart(process: NodeProcess, atUs: Micros): void {
    this.push(atUs, { type: 'boot', node: process.id, life: process.life });
  }

  /** The node handles no events for this time. */
  pause(process: NodeProcess, forUs: Micros): void {
    if (!process.up) return;
    process.pausedUntilUs = Math.max(process.pausedUntilUs, this.nowUs + forUs);
    this.push(process.pausedUntilUs, { type: 'unpause', node: process.id });
    this.hooks.paused?.(process.id, process.pausedUntilUs);
  }

  /**
   * Ends a pause. The entries that came up meanwhile are handled now, in their order, before everything else.
   */
  unpause(process: NodeProcess): void {
    process.pausedUntilUs = 0;
    const { parked } = process;
    if (parked.length === 0) return;
    process.parked = [];
    for (const { task } of parked) {
      if (task.type === 'timer') task.alarm.set(this.nowUs);
      else if (task.type === 'sync') task.resume(this.nowUs);
    }
    this.queue.pushAhead(this.nowUs, parked);
  }

  crash(process: NodeProcess): void {
    if (!process.up) return;
    process.runningLife = 0;
    const { state } = process;
    process.state = undefined;
    this.unpause(process);
    for (const timer of process.timers) timer.alarm.cancel();
    const damage = process.disk.crash();
    this.digest.word((damage.unsynced << 12) ^ (damage.kept << 1) ^ Number(damage.torn));
    const unwritten = this.subject.protocol.unwritten?.(state) ?? 0;
    const loss = unwritten === 0 ? damage : { ...damage, unsynced: damage.unsynced + unwritten };
    this.hooks.crashed?.(process.id, loss);
    this.subject.protocol.release?.(state);
  }

  /** Releases the nodes that are still running. */
  release(): void {
    const { protocol } = this.subject;
    for (const { up, state } of this.processes) if (up) protocol.release?.(state);
  }

  /** The disk of a node fails, so the node crashes. It restarts after `downUs`, if given. */
  failDisk(process: NodeProcess, failure: DiskFailure, downUs: Micros | undefined): void {
    this.hooks.diskFailed?.(process.id, failure);
    this.crash(process);
    if (downUs !== undefined) this.restart(process, this.nowUs + downUs);
  }

  /** The timer of this name. It is created when it is first used. */
  timer(process: NodeProcess, name: string): NodeTimer {
    for (const timer of process.timers) if (timer.name === name) return timer;
    const timer: NodeTimer = {
      type: 'timer',
      node: process.id,
      name,
      nameHash: hashText(name),
      alarm: new Alarm(),
      sets: 0,
      minUs: 0,
      maxUs: 0,
    };
    process.timers.push(timer);
    return timer;
  }

  /** Draws the delay of a timer and starts it. */
  setTimer(process: NodeProcess, timer: NodeTimer): void {
    const delayUs = process.timerChoices.decide(timeout, ++timer.sets, timer, timer.name);
    this.digest.word(timer.nameHash ^ delayUs);
    const dueUs = this.nowUs + process.clock.trueSpan(delayUs);
    if (timer.alarm.set(dueUs)) this.push(dueUs, timer);
  }

  /** Draws the seed for the random numbers of a node that boots. */
  drawSeed(process: NodeProcess): number {
    const { id, life } = process;
    process.seedChoices ??= this.choices.of(`node/${id}`);
    const seed = process.seedChoices.decide(nodeSeed, life, id);
    this.digest.word(seed);
    return seed;
  }

  /** Ends the still world, if it is one: sets all running timers again. */
  wakeUp(): void {
    if (!this.choices.wakeUp()) return;
    if (!this.plan.network.held) this.freeSinceUs = this.nowUs;
    for (const process of this.processes) {
      for (const timer of process.timers) if (timer.alarm.armed) this.setTimer(process, timer);
    }
  }

  pushAhead(nowUs: Micros, envelopes: readonly Envelope[]): void {
    this.queue.pushAhead(
      nowUs,
      envelopes.map((task) => ({ cause: this.event, task })),
    );
  }

  /** Clients read from each node. Links can open again and again in a short time, so there is a limit. */
  reconnected(): void {
    if (this.healed || this.nowUs < this.nextReadsUs) return;
    this.nextReadsUs = this.nowUs + this.plan.workload.timeoutUs;
    this.clients.readFrom(this.readable());
  }

  /** The running nodes that belong to the system, as far as the observers know. */
  readable(): readonly NodeId[] {
    const members = this.hooks.members?.();
    const running = this.processes.filter(({ id, up }) => up && !this.isService(id)).map(({ id }) => id);
    return running.filter((id) => members?.includes(id) ?? true);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return from !== to && this.network.link(from, to).blocks > 0;
  }

  request(node: NodeId, request: RequestId, command: Json, delayUs: Micros): void {
    this.push(this.nowUs + delayUs, { type: 'request', node, request, command });
  }
}
