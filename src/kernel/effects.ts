/**
 * Executes the effects that nodes request, one after the other. A trigger can inject a fault before or after
 * an effect. If the fault crashes the node, the remaining effects are lost. This is how a fault happens "just
 * before the vote is durable".
 */
import { assert, unreachable } from '../base/assert.ts';
import { digestJson } from '../base/digest.ts';
import type { Answer, Effect } from '../protocol.ts';
import type { PendingWrite } from './disk.ts';
import type { NodeProcess } from './node-process.ts';
import type { Fault } from './plan.ts';
import type { Watch } from './triggers.ts';
import type { World } from './world.ts';

type Of<Type extends Effect['type']> = Effect & { readonly type: Type };

/** The numbers that stand in the digest for signals, and for commands without effect. */
const RESUME = 0x7e5;
const WITHOUT_EFFECT = 0x0ff;

/**
 * Executes the effects of a node's step, or the effects that a write has released. For released effects,
 * `madeAt` is the length of the journal when the node requested them. It is null for the effects of a step.
 */
export function execute(world: World, process: NodeProcess, effects: readonly Effect[], madeAt: number | null): void {
  const { life } = process;
  const outer = world.executing;
  world.executing = process.id;
  for (let i = 0; i < effects.length && process.runningLife === life; i++) {
    const effect = effects[i];
    assert(effect !== undefined, 'a list of effects has no gaps');
    perform(world, process, effect, madeAt);
  }
  world.executing = outer;
}

/** Releases the effects of writes that are durable, in the order of the writes. */
export function release(world: World, process: NodeProcess, writes: readonly PendingWrite[]): void {
  const { life } = process;
  for (const { write, length } of writes) {
    if (process.runningLife !== life) return;
    triggerDurable(world, process, write);
    execute(world, process, write.then, length);
  }
  process.disk.released();
}

/** Starts the next sync if one is needed, and queues its end. */
export function syncNext(world: World, process: NodeProcess): void {
  const endsUs = process.disk.next(world.nowUs);
  if (endsUs !== undefined) world.push(endsUs, process.disk);
}

function perform(world: World, process: NodeProcess, effect: Effect, madeAt: number | null): void {
  const { type } = effect;
  const watches = world.triggers.waitingFor(type);
  if (watches !== null && watches.before.length > 0) {
    trigger(world, process, watches.before, effect);
    if (!process.up) return;
  }
  switch (type) {
    case 'send':
      send(world, process, effect, madeAt);
      break;
    case 'persist':
      persist(world, process, effect, madeAt);
      break;
    case 'setTimer':
      setTimer(world, process, effect);
      break;
    case 'apply':
      apply(world, process, effect);
      break;
    case 'reply':
      reply(world, process, effect);
      break;
    case 'resume':
      resume(world, process, effect);
      break;
    case 'cancelTimer':
      cancelTimer(world, process, effect);
      break;
    default:
      unreachable(effect);
  }
  if (watches !== null && watches.after.length > 0 && process.up) trigger(world, process, watches.after, effect);
}

function send(world: World, { id, disk }: NodeProcess, { to, message }: Of<'send'>, madeAt: number | null): void {
  const { digest } = world;
  digest.word(to);
  world.subject.protocol.fingerprint(message, digest);
  world.hooks.sent?.(id, to, message, madeAt ?? disk.length, madeAt !== null);
  world.network.send(id, to, message, world.nowUs, world.event);
}

function resume(world: World, { id, life }: NodeProcess, { signal }: Of<'resume'>): void {
  world.digest.word(RESUME);
  world.push(world.nowUs, { type: 'resume', node: id, life, signal });
}

function setTimer(world: World, process: NodeProcess, { timer: name, minUs, maxUs }: Of<'setTimer'>): void {
  assert(minUs >= 0 && minUs <= maxUs, 'a timer is set to a span of time, from minUs up to maxUs');
  const timer = world.timer(process, name);
  timer.minUs = minUs;
  timer.maxUs = maxUs;
  world.setTimer(process, timer);
}

function cancelTimer(world: World, process: NodeProcess, { timer: name }: Of<'cancelTimer'>): void {
  const timer = world.timer(process, name);
  world.digest.word(~timer.nameHash);
  timer.alarm.cancel();
}

function apply({ digest, hooks }: World, process: NodeProcess, effect: Of<'apply'>): void {
  const { index, command, stateHash, tookEffect = true } = effect;
  digest.word(index);
  digest.word(stateHash);
  if (!tookEffect) digest.word(WITHOUT_EFFECT);
  hooks.applied?.(process.id, index, command, stateHash, tookEffect);
}

function reply(world: World, process: NodeProcess, { request, answer }: Of<'reply'>): void {
  const { clients, digest, hooks, nowUs } = world;
  digest.word(request);
  digest.word(codeOf(answer));
  if (answer.type === 'ok') digestResult(world, answer.result);
  hooks.replied?.(process.id, request, answer);
  clients.played.answered(request, answer);
  const receiver = clients.links.receiver(request, process.id);
  if (receiver === undefined) return;
  const { client, delayUs } = receiver;
  world.push(nowUs + delayUs, { type: 'answer', client, request, answer });
}

/** The number that stands in the digest for this type of answer. */
function codeOf({ type }: Answer): number {
  switch (type) {
    case 'ok':
      return 1;
    case 'redirect':
      return 2;
    case 'fail':
      return 3;
    case 'unknown':
      return 4;
  }
}

function digestResult({ subject: { protocol }, digest }: World, result: unknown): void {
  if (protocol.fingerprintResult === undefined) digestJson(result, digest);
  else protocol.fingerprintResult(result, digest);
}

function persist(world: World, process: NodeProcess, effect: Of<'persist'>, madeAt: number | null): void {
  const { disk } = process;
  if (disk.fills > 0 && effect.delta.length > 0) {
    world.failDisk(process, 'no-room', disk.fullDownUs);
    return;
  }
  if (effect.delta.length === 0 && disk.isSettled) {
    triggerDurable(world, process, effect);
    execute(world, process, effect.then, madeAt);
    return;
  }
  const syncedUs = disk.persist(effect, world.nowUs, world.event);
  world.digest.word(effect.delta.length);
  for (const record of effect.delta) world.subject.protocol.fingerprintRecord(record, world.digest);
  world.hooks.persisted?.(process.id, effect.delta, effect.then, disk.length);
  if (syncedUs !== undefined) world.push(syncedUs, disk);
  if (disk.blockUs > 0 && effect.delta.length > 0) world.pause(process, disk.blockUs);
}

function triggerDurable(world: World, process: NodeProcess, write: Effect): void {
  const watches = world.triggers.waitingFor('persist');
  if (watches !== null && watches.durable.length > 0) trigger(world, process, watches.durable, write);
}

/** Injects the faults that have waited for this effect. */
function trigger(world: World, process: NodeProcess, watches: readonly Watch[], effect: Effect): void {
  const faults = world.triggers.reached(watches, process.id, effect, process.state);
  if (faults.length > 0) injectAll(world, process, faults);
}

function injectAll(world: World, process: NodeProcess, faults: readonly Fault[]): void {
  for (const fault of faults) {
    const afterUs = 'when' in fault ? (fault.afterUs ?? 0) : 0;
    if (afterUs === 0) world.inject(fault, process.id);
    else world.push(world.nowUs + afterUs, { type: 'fault', action: fault, subject: process.id });
  }
}
