/**
 * Handles the entries of the event queue: a message arrives, a timer fires, a sync ends. An entry may have
 * become meaningless, because its node is down or its timer was moved. Otherwise it is an event, and a node
 * may have to act.
 */
import { unreachable } from '../base/assert.ts';
import type { Queued } from '../base/event-queue.ts';
import type { BootContext, NodeEvent, NodeId } from '../protocol.ts';
import type { Client } from './client.ts';
import type { Disk } from './disk.ts';
import { release, syncNext } from './effects.ts';
import type { Envelope } from './network.ts';
import type { NodeProcess, NodeTask, NodeTimer, RequestArrival, Resumption } from './node-process.ts';
import { KIND } from './occurrence.ts';
import { Recovery } from './recovery.ts';
import type { AnswerArrival, FaultEnd, Task } from './tasks.ts';
import type { World } from './world.ts';

/** A node must act: it boots from the records on its disk, or handles an event. */
export type Turn =
  | { readonly type: 'boot'; readonly node: NodeId; readonly context: BootContext }
  | { readonly type: 'step'; readonly node: NodeId; readonly state: unknown; readonly event: NodeEvent };

/** How often it is checked in the calm phase whether the system has recovered. */
const TICKS_OF_CALM = 2000;

/** Handles a queue entry. Returns the turn of a node that must act; null if none must. */
export function surface(world: World, item: Queued<Task>): Turn | null {
  const { task, cause } = item;
  switch (task.type) {
    case 'message':
      return deliverMessage(world, task);
    case 'timer':
      return timerDue(world, task, cause);
    case 'sync':
      return completeSync(world, task, cause);
    case 'resume':
      return resumeNode(world, task, cause);
    case 'client':
      return wakeClient(world, task, cause);
    case 'request':
      return deliverRequest(world, task, cause);
    case 'answer':
      return deliverAnswer(world, task, cause);
    case 'boot':
      return bootNode(world, task, cause);
    case 'fire': {
      const process = world.process(task.node);
      if (process.runningLife !== task.life || deferred(world, process, task, cause)) return null;
      const timer = world.timer(process, task.timer);
      timer.alarm.cancel();
      return timerTurn(world, process, timer, cause);
    }
    case 'unpause': {
      const process = world.process(task.node);
      if (process.pausedUntilUs === world.nowUs) world.unpause(process);
      return null;
    }
    case 'fault':
      if (world.healed) return null;
      world.begin(cause, KIND.fault, task.subject ?? 0);
      world.inject(task.action, task.subject);
      return null;
    case 'faultEnd':
      return endLastingFault(world, task, cause);
    case 'heal':
      return healWorld(world, cause);
    case 'tick':
      return tick(world, task.recovery);
    default:
      return unreachable(task);
  }
}

function deliverMessage(world: World, envelope: Envelope): Turn | null {
  const process = world.process(envelope.to);
  if (!world.network.arrive(envelope) || deferred(world, process, envelope, envelope.cause)) return null;
  if (!process.up) {
    world.network.lose(envelope, 'down');
    return null;
  }
  world.begin(envelope.cause, KIND.message, (envelope.from << 12) ^ envelope.to);
  const { from, message } = envelope;
  const nowUs = process.clock.monotonic(world.nowUs);
  return stepTurn(process, { type: 'message', nowUs, wallUs: process.clock.wall(nowUs), from, message });
}

function timerDue(world: World, timer: NodeTimer, cause: number): Turn | null {
  const process = world.process(timer.node);
  const verdict = timer.alarm.surface(world.nowUs);
  if (typeof verdict === 'number') {
    world.queue.push(verdict, cause, timer);
    return null;
  }
  if (verdict === 'stale' || deferred(world, process, timer, cause)) return null;
  return timerTurn(world, process, timer, cause);
}

function timerTurn(world: World, process: NodeProcess, timer: NodeTimer, cause: number): Turn {
  world.begin(cause, KIND.timer, process.id);
  world.digest.word(timer.nameHash);
  const nowUs = process.clock.monotonic(world.nowUs);
  return stepTurn(process, { type: 'timer', nowUs, wallUs: process.clock.wall(nowUs), timer: timer.name });
}

function completeSync(world: World, disk: Disk, cause: number): Turn | null {
  const process = world.process(disk.node);
  if (process.pausedUntilUs > 0) {
    if (disk.postpone(world.nowUs)) deferred(world, process, disk, cause);
    return null;
  }
  if ((disk.stalls > 0 || disk.error !== null) && isKept(world, process, disk, cause)) return null;
  const writes = disk.complete(world.nowUs);
  if (writes === undefined) return null;
  world.begin(cause, KIND.sync, disk.node);
  world.hooks.durable?.(disk.node, disk.durableLength);
  release(world, process, writes);
  if (process.up) syncNext(world, process);
  return null;
}

/** Whether a sync that is due does not end normally, because its disk stalls or has an error. */
function isKept(world: World, process: NodeProcess, disk: Disk, cause: number): boolean {
  const { error, stalls } = disk;
  if (stalls > 0) return disk.hold(world.nowUs, cause);
  if (error === null || !disk.isDue(world.nowUs)) return false;
  world.begin(cause, KIND.sync, disk.node);
  disk.error = null;
  world.failDisk(process, 'sync-error', error.downUs);
  return true;
}

function resumeNode(world: World, task: Resumption, cause: number): Turn | null {
  const process = world.process(task.node);
  if (process.runningLife !== task.life || deferred(world, process, task, cause)) return null;
  world.begin(cause, KIND.resume, task.node);
  const { signal } = task;
  const nowUs = process.clock.monotonic(world.nowUs);
  return stepTurn(process, { type: 'resumed', nowUs, wallUs: process.clock.wall(nowUs), signal });
}

function wakeClient(world: World, client: Client, cause: number): null {
  const { clients } = world;
  if (!clients.due(client)) return null;
  world.begin(cause, KIND.client, client.number);
  clients.act(client);
  carryOut(world);
  return null;
}

function deliverRequest(world: World, task: RequestArrival, cause: number): Turn | null {
  const process = world.process(task.node);
  if (!process.up || deferred(world, process, task, cause)) return null;
  world.begin(cause, KIND.request, task.node);
  world.digest.word(task.request);
  const { request, command } = task;
  const nowUs = process.clock.monotonic(world.nowUs);
  return stepTurn(process, { type: 'request', nowUs, wallUs: process.clock.wall(nowUs), request, command });
}

function deliverAnswer(world: World, task: AnswerArrival, cause: number): null {
  const { clients } = world;
  if (!clients.awaits(task.client, task.request)) return null;
  world.begin(cause, KIND.answer, task.client.number);
  world.digest.word(task.request);
  clients.answered(task.client, task.request, task.answer);
  carryOut(world);
  return null;
}

/**
 * Executes the faults that scripts have requested. They are not part of the plan, so they happen even after
 * the heal.
 */
function carryOut(world: World): void {
  if (world.clients.hasOrders) for (const action of world.clients.takeOrders()) world.inject(action, null);
}

function bootNode(world: World, task: Boot, cause: number): Turn | null {
  const process = world.process(task.node);
  if (process.up || process.refused || process.retired || process.life !== task.life) return null;
  world.begin(cause, KIND.boot, process.id);
  process.life++;
  const { plan, subject } = world;
  const nowUs = process.clock.monotonic(world.nowUs);
  return {
    type: 'boot',
    node: process.id,
    context: {
      id: process.id,
      nodes: plan.nodes,
      settings: subject.settings,
      recovered: process.disk.contents(),
      nowUs,
      wallUs: process.clock.wall(nowUs),
      drawSeed: () => world.drawSeed(process),
    },
  };
}

function endLastingFault(world: World, task: FaultEnd, cause: number): null {
  if (task.heals !== world.heals) return null;
  world.begin(cause, KIND.faultEnd, 0);
  task.end();
  return null;
}

function healWorld(world: World, cause: number): null {
  world.begin(cause, KIND.heal, 0);
  world.hooks.phase?.('heal');
  world.healAll();
  const recovery = new Recovery(world);
  world.hooks.phase?.('calm');
  return tick(world, recovery);
}

function tick(world: World, recovery: Pick<Recovery, 'advance'>): null {
  if (recovery.advance()) world.isRecovered = true;
  else world.push(world.nowUs + Math.max(1, Math.floor(world.calmUs / TICKS_OF_CALM)), { type: 'tick', recovery });
  return null;
}

/** If the node is paused, keeps the entry until the pause ends. Returns whether it does. */
function deferred(world: World, process: NodeProcess, task: NodeTask, cause: number): boolean {
  if (process.pausedUntilUs === 0) return false;
  process.parked.push({ cause, task });
  return true;
}

function stepTurn(process: NodeProcess, event: NodeEvent): Turn {
  return { type: 'step', node: process.id, state: process.state, event };
}

type Boot = Task & { readonly type: 'boot' };
