/**
 * The discrete-event scheduler. `next` runs until a node must act, and returns its turn. The caller then
 * passes the effects of the node to `supply`. So the node can answer immediately (`drive.ts`), or
 * asynchronously if it runs elsewhere. The scheduler knows `protocol.ts`, but not Raft.
 *
 * An event is a queue entry that had an effect. Entries that have become meaningless are skipped and not
 * counted.
 */
import { assert } from '../base/assert.ts';
import type { BootContext, Booted, Effect, Micros, NodeId, RequestId } from '../protocol.ts';
import type { Choices } from './choices.ts';
import { TORN } from './disk.ts';
import { execute } from './effects.ts';
import type { Envelope } from './network.ts';
import type { Moment } from './observer.ts';
import { KIND } from './occurrence.ts';
import type { FaultAction, Plan, Reseed, TimedFault } from './plan.ts';
import { surface, type Turn } from './surface.ts';
import { type SimulatedSystem, type Watchers, World } from './world.ts';

export class Simulator {
  private readonly world: World;
  private readonly timed: readonly TimedFault[];
  private nextTimed = 0;
  /** The time of the next timed fault or of the end, whichever comes first. */
  private undisturbedUs: Micros = 0;
  private endUs: Micros;
  private readonly maxEvents: number;
  private turn: Turn | null = null;
  private over = false;

  constructor(
    plan: Plan,
    subject: SimulatedSystem,
    choices: Choices,
    observers: Watchers,
    reseeds: readonly Reseed[] = [],
    maxEvents = Infinity,
  ) {
    this.maxEvents = maxEvents;
    this.world = new World(plan, subject, choices, observers, reseeds);
    this.endUs = plan.phases.chaosUs + plan.phases.calmUs;
    this.timed = plan.faults.filter((fault) => 'at' in fault).sort((a, b) => a.at - b.at);
    this.awaitFault(0);
    this.start();
  }

  /** The current position of the run. */
  get moment(): Moment {
    return this.world;
  }

  get ended(): boolean {
    return this.over;
  }

  /**
   * The messages in flight by name, in the order in which they were sent. Empty unless messages are named.
   */
  get inFlight(): ReadonlyMap<string, Envelope> {
    return this.world.network.inFlight;
  }

  /** The number that the next request to a node will get. */
  get upcomingRequest(): RequestId {
    return this.world.clients.links.lastRequest + 1;
  }

  /** The node whose turn it is, or whose effects are being executed. Null if there is none. */
  get acting(): NodeId | null {
    return this.turn?.node ?? this.world.executing;
  }

  /** The digest of the run so far, with 16 hexadecimal digits. */
  digest(): string {
    return this.world.digest.hex();
  }

  /** The state of a node; undefined while it is down. */
  state(node: NodeId): unknown {
    return this.world.process(node).state;
  }

  /** The number of entries in the event queue, including stale ones. */
  get queued(): number {
    return this.world.queue.length;
  }

  /**
   * Runs until a node must act, and returns its turn. Returns null if the run is over, if it has reached its
   * maximum number of events, or if nothing more is due up to and including `untilUs`. The caller must answer
   * each turn with `supply` or `supplyBoot` before the next call.
   */
  next(untilUs: Micros = Infinity): Turn | null {
    assert(this.turn === null, 'the last turn has not been answered');
    const { world } = this;
    while (!this.over && world.event < this.maxEvents) {
      const item = world.queue.next;
      if (item === undefined || item.timeUs > this.undisturbedUs || item.timeUs > untilUs) {
        if (this.interrupt(untilUs)) return null;
        continue;
      }
      world.queue.pop();
      world.nowUs = item.timeUs;
      const turn = surface(world, item);
      if (turn !== null) return (this.turn = turn);
      if (world.isRecovered) this.finish(true);
    }
    return null;
  }

  /** Passes the effects that the node has requested in its last turn. */
  supply(effects: readonly Effect[]): void {
    const { turn, world } = this;
    assert(turn?.type === 'step', 'no step is awaited');
    assert(Array.isArray(effects), 'a step is answered with a list of effects');
    this.turn = null;
    world.hooks.stepped?.(turn.node, turn.event, effects, turn.state);
    execute(world, world.process(turn.node), effects, null);
  }

  /** Passes the result of the node's boot. */
  supplyBoot(booted: Booted): void {
    const { turn, world } = this;
    assert(turn?.type === 'boot', 'no boot is awaited');
    assert(typeof booted.ok === 'boolean', 'a boot is answered with { ok: true, ... } or { ok: false, ... }', booted);
    this.turn = null;
    const process = world.process(turn.node);
    if (!booted.ok) {
      process.refused = true;
      world.hooks.refused?.(process.id, booted.reason, turn.context.recovered);
      return;
    }
    process.disk.repair();
    process.runningLife = process.life;
    process.state = booted.state;
    const recovered = readable(turn.context.recovered);
    world.hooks.booted?.(process.id, booted.state, recovered);
    execute(world, process, booted.effects, null);
  }

  /** Injects a fault at `atUs`, when everything that was due up to then has happened. */
  act(action: FaultAction, atUs: Micros): void {
    const { world } = this;
    assert(
      this.turn === null && atUs >= world.nowUs && world.queue.nextTimeUs > atUs,
      'an action between events',
      atUs,
    );
    world.nowUs = atUs;
    world.begin(0, KIND.fault, 0);
    world.inject(action, null);
  }

  /**
   * Ends the chaos of a run without a fixed end. At `atUs`, which must be in the future, everything is healed
   * before anything else happens, as at the end of a plan's chaos. The run ends at most `calmUs` later.
   */
  endChaos(atUs: Micros, calmUs: Micros): void {
    const { world } = this;
    assert(this.turn === null && this.endUs === Infinity, 'a chaos without an end', this.endUs);
    assert(atUs > world.nowUs, 'a heal after now', atUs, world.nowUs);
    assert(calmUs > 0, 'a calm that lasts', calmUs);
    world.calmUs = calmUs;
    this.endUs = atUs + calmUs;
    this.awaitFault(this.nextTimed);
    world.queue.pushAhead(atUs, [{ cause: 0, task: { type: 'heal' } }]);
  }

  /** Ends the run now. `calm` is true if it reached the end of its plan, so that liveness can be judged. */
  finish(calm: boolean): void {
    if (this.over) return;
    this.over = true;
    this.world.digest.word(this.world.choices.drawn());
    this.world.hooks.ended?.(calm);
    this.world.release();
  }

  /**
   * Called if the next queue entry must wait. Injects the timed fault that comes before it, or else stops at `untilUs`
   * or at the end of the run. Returns true if it stops.
   */
  private interrupt(untilUs: Micros): boolean {
    const { world, endUs } = this;
    const dueUs = world.queue.nextTimeUs;
    const fault = this.timed[this.nextTimed];
    if (fault !== undefined && fault.at < dueUs && fault.at <= endUs) {
      // After the heal, all remaining faults are skipped.
      if (world.healed) this.awaitFault(this.timed.length);
      else if (fault.at > untilUs) return true;
      else this.injectTimed(fault);
      return false;
    }
    if (dueUs > untilUs && untilUs < endUs) return true;
    assert(dueUs > endUs, 'the queue is empty'); // Only if both are Infinity.
    this.finish(world.calmUs > 0);
    return true;
  }

  private injectTimed(fault: TimedFault): void {
    this.awaitFault(this.nextTimed + 1);
    this.act(fault, fault.at);
  }

  private awaitFault(place: number): void {
    this.nextTimed = place;
    this.undisturbedUs = Math.min(this.timed[place]?.at ?? Infinity, this.endUs);
  }

  private start(): void {
    const { world } = this;
    const { phases } = world.plan;
    world.hooks.phase?.('chaos');
    for (const process of world.processes) world.restart(process, 0);
    world.clients.start();
    if (phases.calmUs > 0) world.push(phases.chaosUs, { type: 'heal' });
  }
}

/** The records up to the first one that was damaged by an interrupted write. The later ones do not count. */
function readable(recovered: BootContext['recovered']): BootContext['recovered'] {
  const damaged = recovered.indexOf(TORN);
  return damaged < 0 ? recovered : recovered.slice(0, damaged + 1);
}
