/**
 * Triggers of faults. Each trigger waits until a point is reached for the nth time. A point is a kind of
 * effect that the system has named, such as "a leader appends". The world checks the triggers before and
 * after it executes an effect.
 */
import { assert } from '../base/assert.ts';
import type { Effect, NodeId } from '../protocol.ts';
import type { Fault } from './plan.ts';
import type { Side, When } from './plan-parts.ts';

/** A moment that a trigger can wait for. */
export interface Point {
  readonly effect: Effect['type'];
  /** Whether an effect of a node in this state is such a moment. */
  matches(effect: Effect, state: unknown): boolean;
}

/**
 * All triggers for one point, on one node or on any node. They are grouped so that an effect is compared only
 * once with each point.
 */
export interface Watch {
  readonly name: string;
  readonly side: Side;
  readonly node: NodeId | undefined;
  readonly point: Point;
  /** In the order of the plan. */
  waiting: { readonly nth: number; readonly fault: Fault }[];
  reached: number;
  /** The lowest `nth` of the waiting triggers. */
  next: number;
}

/** The triggers that wait for one type of effect. */
type Watches = { [side in Side]: readonly Watch[] };

/** Null if no trigger waits for effects of this type. */
type Waiting = { [effect in Effect['type']]: Watches | null };

export class Triggers {
  /** Null if the plan has no triggers, and after the heal. */
  private waiting: Waiting | null = null;

  constructor(faults: readonly Fault[], points: { readonly [name: string]: Point }) {
    for (const fault of faults) {
      if (!('when' in fault)) continue;
      const point = Object.hasOwn(points, fault.when.point) ? points[fault.when.point] : undefined;
      assert(point !== undefined, 'no such point', fault.when.point);
      this.arm(fault, fault.when, point);
    }
  }

  /** Null if no trigger waits for effects of this type. The `switch` avoids a slow lookup by a computed name. */
  waitingFor(effect: Effect['type']): Watches | null {
    const { waiting } = this;
    if (waiting === null) return null;
    switch (effect) {
      case 'send':
        return waiting.send;
      case 'persist':
        return waiting.persist;
      case 'setTimer':
        return waiting.setTimer;
      case 'apply':
        return waiting.apply;
      case 'reply':
        return waiting.reply;
      case 'resume':
        return waiting.resume;
      case 'cancelTimer':
        return waiting.cancelTimer;
      default:
        return null;
    }
  }

  /** The faults of `watches` whose triggers fire because of this effect. Each trigger fires once. */
  reached(watches: readonly Watch[], node: NodeId, effect: Effect, state: unknown): readonly Fault[] {
    let fired = NONE;
    for (const watch of watches) {
      if (watch.node !== undefined && watch.node !== node) continue;
      if (watch.point.matches(effect, state) && ++watch.reached >= watch.next) fired = fired.concat(this.fire(watch));
    }
    return fired;
  }

  disarm(): void {
    this.waiting = null;
  }

  private fire(watch: Watch): readonly Fault[] {
    const due = watch.waiting.filter(({ nth }) => nth === watch.reached);
    watch.waiting = watch.waiting.filter(({ nth }) => nth !== watch.reached);
    watch.next = lowest(watch.waiting);
    if (watch.waiting.length === 0) this.retire(watch);
    return due.map(({ fault }) => fault);
  }

  /** Removes a watch without waiting triggers. */
  private retire(done: Watch): void {
    const watches = this.watchesOf(done.point);
    watches[done.side] = watches[done.side].filter((watch) => watch !== done);
    const isLast = watches.before.length + watches.after.length + watches.durable.length === 0;
    if (isLast && this.waiting !== null) this.waiting[done.point.effect] = null;
  }

  private arm(fault: Fault, { point: name, side, node, nth }: When, point: Point): void {
    const watches = this.watchesOf(point);
    const same = watches[side].find((watch) => watch.name === name && watch.node === node);
    if (same === undefined) {
      watches[side] = [...watches[side], { name, side, node, point, waiting: [{ nth, fault }], reached: 0, next: nth }];
    } else {
      same.waiting.push({ nth, fault });
      same.next = Math.min(same.next, nth);
    }
  }

  private watchesOf({ effect }: Point): Watches {
    this.waiting ??= {
      send: null,
      persist: null,
      resume: null,
      setTimer: null,
      cancelTimer: null,
      apply: null,
      reply: null,
    };
    return (this.waiting[effect] ??= { before: [], after: [], durable: [] });
  }
}

const NONE: readonly Fault[] = [];

function lowest(waiting: Watch['waiting']): number {
  let next = Infinity;
  for (const { nth } of waiting) if (nth < next) next = nth;
  return next;
}
