/**
 * Finds promises that settle while nothing waits for them, because Node.js ends a process if one of them was rejected.
 * Node.js itself would report it only after a run, and to the simulator, as if the promise were its own.
 */
import { promiseHooks } from 'node:v8';

type Settled = Promise<unknown>;

/** The value that `AsyncLocalStorage` passes on from a call to everything that follows it. */
interface Frame {
  get(): unknown;
  set(value: unknown): void;
}

class Same {
  constructor(promise: object) {
    return promise;
  }
}

/**
 * Marks promises by a private member, which no program can see. A WeakSet takes longer than the promises themselves.
 */
class Observed extends Same {
  readonly #isObserved = true;

  static has(promise: object): boolean {
    return #isObserved in promise;
  }

  static add(promise: object): void {
    if (!(#isObserved in promise)) new Observed(promise);
  }
}

/** The same for the frame in which a promise was made. */
class Framed extends Same {
  readonly #frame: unknown;

  constructor(promise: object, frame: unknown) {
    super(promise);
    this.#frame = frame;
  }

  static of(promise: object): unknown {
    return #frame in promise ? promise.#frame : undefined;
  }
}

/** The observer of the process that is running, or null. */
let current: PromiseObserver | null = null;
let isInstalled = false;

/**
 * A promise is observed when another one is made for it, by `then` or `await`. There is one exception: `await` of a
 * value that is no promise makes a promise of the value, and names that of the function. But this promise settles at
 * once.
 */
let latest: Settled | undefined;
let source: Settled | undefined;

function commit(): void {
  if (source !== undefined) Observed.add(source);
  latest = source = undefined;
}

function install(): void {
  isInstalled = true;
  promiseHooks.createHook({
    init(promise: Settled, parent: Settled) {
      if (current === null) return;
      commit();
      latest = promise;
      source = parent;
      if (current.frame !== null) new Framed(promise, current.frame.get());
    },
    before(promise: Settled) {
      if (source !== undefined) commit();
      if (current !== null && current.frame !== null) current.enter(promise);
    },
    after() {
      if (current !== null && current.frame !== null) current.leave();
    },
    settled(promise: Settled) {
      if (current === null) return;
      if (promise === latest) latest = source = undefined;
      current.settled.push(promise);
    },
  });
}

function switchTo<T>(observer: PromiseObserver | null, body: () => T): T {
  if (!isInstalled) install();
  const previous = current;
  commit();
  current = observer;
  try {
    return body();
  } finally {
    commit();
    current = previous;
  }
}

const NONE: readonly Settled[] = [];

/** Observes the promises of one process. */
export class PromiseObserver {
  readonly settled: Settled[] = [];
  frame: Frame | null = null;
  private readonly outerFrames: unknown[] = [];

  /** Runs a part of the program. */
  during<T>(body: () => T): T {
    // An endless loop is ended without this function, so the observer of another process can remain.
    current = null;
    return switchTo(this, body);
  }

  /** Promises that are made meanwhile don't matter. */
  ignoring(body: () => void): void {
    switchTo(null, body);
  }

  /** Removes and returns the promises that are still unobserved. */
  takeUnobserved(): readonly Settled[] {
    commit();
    if (this.settled.length === 0) return NONE;
    return this.settled.splice(0).filter((promise) => !Observed.has(promise));
  }

  /** The process has ended. Node.js must not report its promises as those of the simulator. */
  close(): void {
    for (const promise of this.takeUnobserved()) promise.catch(() => {});
  }

  enter(promise: Settled): void {
    this.outerFrames.push(this.frame?.get());
    this.frame?.set(Framed.of(promise));
  }

  leave(): void {
    this.frame?.set(this.outerFrames.pop());
  }
}
