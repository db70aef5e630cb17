/** Timers on the clock of the machine. Timers that are due at the same time run in the order in which they were set. */
import { EventQueue } from '../../../../base/event-queue.ts';
import { addImmediate, pauseEndsUs, runCallback, state } from './event-loop.ts';
import { bound } from './frames.ts';

const LONGEST_MS = 2 ** 31 - 1;

type Callback = (...given: unknown[]) => unknown;

/** One setting of a timer. A timer that was cleared or set again has another one. */
interface Alarm {
  readonly timer: Timeout;
}

const alarms = new EventQueue<Alarm>();
const timersById = new Map<number, Timeout>();
let lastId = 0;

/** What `setTimeout` and `setInterval` return. */
export class Timeout {
  readonly callback: Callback;
  readonly delayMs: number;
  readonly given: readonly unknown[];
  readonly isRepeated: boolean;
  alarm: Alarm | null = null;
  private id = 0;
  private keepsAlive = true;

  constructor(callback: Callback, delayMs: number, given: readonly unknown[], isRepeated: boolean) {
    this.callback = bound(callback);
    this.delayMs = delayMs;
    this.given = given;
    this.isRepeated = isRepeated;
    this.set();
  }

  set(): void {
    if (this.alarm === null && this.keepsAlive) state.pending++;
    this.alarm = { timer: this };
    alarms.push(1000 * (state.nowMs + this.delayMs), 0, this.alarm);
  }

  close(): this {
    if (this.alarm !== null && this.keepsAlive) state.pending--;
    this.alarm = null;
    if (this.id !== 0) timersById.delete(this.id);
    return this;
  }

  refresh(): this {
    this.set();
    return this;
  }

  ref(): this {
    if (!this.keepsAlive && this.alarm !== null) state.pending++;
    this.keepsAlive = true;
    return this;
  }

  unref(): this {
    if (this.keepsAlive && this.alarm !== null) state.pending--;
    this.keepsAlive = false;
    return this;
  }

  hasRef(): boolean {
    return this.keepsAlive;
  }

  [Symbol.toPrimitive](): number {
    if (this.id === 0) {
      this.id = ++lastId;
      timersById.set(this.id, this);
    }
    return this.id;
  }
}

/** What `setImmediate` returns. */
class Immediate {
  isCleared = false;
  private keepsAlive = true;

  constructor(callback: Callback, given: readonly unknown[]) {
    addImmediate(() => {
      if (this.isCleared) return;
      this.isCleared = true;
      callback(...given);
    });
  }

  ref(): this {
    this.keepsAlive = true;
    return this;
  }

  unref(): this {
    this.keepsAlive = false;
    return this;
  }

  hasRef(): boolean {
    return this.keepsAlive;
  }
}

export function setTimeout(callback: Callback, delay?: unknown, ...given: unknown[]): Timeout {
  return new Timeout(checked(callback), delayMsOf(delay), given, false);
}

export function setInterval(callback: Callback, delay?: unknown, ...given: unknown[]): Timeout {
  return new Timeout(checked(callback), delayMsOf(delay), given, true);
}

export function setImmediate(callback: Callback, ...given: unknown[]): Immediate {
  return new Immediate(checked(callback), given);
}

export function clearTimeout(timer: unknown): void {
  if (timer instanceof Timeout) timer.close();
  else if (typeof timer === 'number' || typeof timer === 'string') timersById.get(Number(timer))?.close();
}

export function clearImmediate(immediate: unknown): void {
  if (immediate instanceof Immediate) immediate.isCleared = true;
}

function checked(callback: unknown): Callback {
  if (isCallback(callback)) return callback;
  const error = new TypeError(`The "callback" argument must be of type function. Received ${String(callback)}`);
  throw Object.assign(error, { code: 'ERR_INVALID_ARG_TYPE' });
}

function isCallback(value: unknown): value is Callback {
  return typeof value === 'function';
}

function delayMsOf(delay: unknown): number {
  const ms = Math.trunc(Number(delay));
  return ms >= 1 && ms <= LONGEST_MS ? ms : 1;
}

/** When the next timer is due, or the event loop continues. */
export function nextDueUs(): number {
  for (let next = alarms.next; next !== undefined; next = alarms.next) {
    if (next.task.timer.alarm === next.task) return Math.min(next.timeUs, pauseEndsUs());
    alarms.pop();
  }
  return pauseEndsUs();
}

export function runDueTimers(): void {
  const nowUs = 1000 * state.nowMs;
  for (let next = alarms.next; next !== undefined && next.timeUs <= nowUs; next = alarms.next) {
    alarms.pop();
    const { task } = next;
    if (task.timer.alarm === task) {
      runCallback(() => {
        run(task);
      });
    }
  }
}

function run(alarm: Alarm): void {
  const { timer } = alarm;
  if (!timer.isRepeated) timer.close();
  try {
    timer.callback(...timer.given);
  } finally {
    if (timer.isRepeated && timer.alarm === alarm) timer.set();
  }
}
