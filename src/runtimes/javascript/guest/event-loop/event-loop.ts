/**
 * The event loop, in the order of Node.js: after each callback come the functions of `process.nextTick`, then the
 * reactions of promises. A call from outside returns when only timers, input or the disk can continue the program.
 */
import { bound } from './frames.ts';
import { host } from '../host.ts';

type Callback = () => void;

/**
 * What Node.js does in one round of its loop takes time. A program that never stops to ask is interrupted, so that time
 * passes.
 */
const MOST_ROUNDS = 100;
const PAUSE_US = 1000;

/** What `process.exit` throws, so that the program does not continue. */
export const exitSignal = { toString: () => 'process.exit was called' };

export const state = {
  exitCode: null as number | null,
  /** The time at which the current callbacks began, in milliseconds. Timers count from it. */
  nowMs: 0,
  /** Operations and timers that keep the process running. */
  pending: 0,
};

/** What other parts of the runtime do at certain moments. */
export const hooks = {
  onError: (_error: unknown): void => {},
  onRejections: (): boolean => false,
  /** Nothing can continue the program. */
  onIdle: (): void => {},
};

let ticks: Callback[] = [];
/** Operations that are complete, whose callbacks have not run. */
let completed: Callback[] = [];
let immediates: Callback[] = [];
let pausedUntilUs = Infinity;

export function addTick(callback: Callback): void {
  ticks.push(bound(callback));
}

export function addCompleted(callback: Callback): void {
  state.pending++;
  const proceed = bound(callback);
  completed.push(() => {
    state.pending--;
    proceed();
  });
}

export function addImmediate(callback: Callback): void {
  immediates.push(bound(callback));
}

export function pauseEndsUs(): number {
  return pausedUntilUs;
}

/** Runs a part of the program that an event from outside calls, and everything that follows at once. */
export function turn(body: Callback): void {
  if (state.exitCode !== null) return;
  state.nowMs = Math.floor(host.monotonicNs() / 1e6);
  pausedUntilUs = Infinity;
  body();
  for (let rounds = 0; isRunning(); rounds++) {
    if (!hasCallbacks()) {
      if (state.pending > 0) return;
      hooks.onIdle();
      if (!hasCallbacks()) return;
    }
    if (rounds === MOST_ROUNDS) {
      pausedUntilUs = host.monotonicNs() / 1000 + PAUSE_US;
      return;
    }
    runRound();
  }
}

function hasCallbacks(): boolean {
  return completed.length > 0 || immediates.length > 0;
}

function runRound(): void {
  const first = completed;
  completed = [];
  for (const callback of first) runCallback(callback);
  const second = immediates;
  immediates = [];
  for (const callback of second) runCallback(callback);
}

/** Runs one callback, with the functions of `nextTick` and the reactions that follow it. */
export function runCallback(callback: Callback): void {
  if (state.exitCode !== null) return;
  attempt(callback);
  do {
    while (ticks.length > 0) {
      const current = ticks;
      ticks = [];
      for (const tick of current) if (isRunning()) attempt(tick);
    }
    if (isRunning()) host.settle();
  } while (isRunning() && (ticks.length > 0 || hooks.onRejections()));
}

/** The callbacks can end the process. */
function isRunning(): boolean {
  return state.exitCode === null;
}

function attempt(callback: Callback): void {
  try {
    callback();
  } catch (error) {
    if (isRunning()) hooks.onError(error);
  }
}
