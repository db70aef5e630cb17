/** Global classes of browsers that Node.js has too. */
import { nowMs } from './date.ts';
import { addCompleted } from '../event-loop/event-loop.ts';
import { refused } from '../modules/network.ts';
import { setTimeout } from '../event-loop/timers.ts';

type Listener = ((event: Event) => unknown) | { handleEvent(event: Event): unknown };

interface ListenerOptions {
  readonly once?: boolean;
  readonly signal?: AbortSignal;
}

interface Entry {
  readonly listener: Listener;
  readonly isOnce: boolean;
}

interface EventOptions {
  readonly bubbles?: boolean;
  readonly cancelable?: boolean;
}

export class Event {
  readonly type: string;
  readonly timeStamp = nowMs();
  readonly bubbles: boolean;
  readonly cancelable: boolean;
  target: EventTarget | null = null;
  currentTarget: EventTarget | null = null;
  defaultPrevented = false;
  isStopped = false;

  constructor(type: string, options: EventOptions = {}) {
    this.type = type;
    this.bubbles = options.bubbles ?? false;
    this.cancelable = options.cancelable ?? false;
  }

  preventDefault(): void {
    if (this.cancelable) this.defaultPrevented = true;
  }

  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    this.isStopped = true;
  }
}

class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: string, options: EventOptions & { readonly detail?: unknown } = {}) {
    super(type, options);
    this.detail = options.detail ?? null;
  }
}

export class EventTarget {
  readonly #entries = new Map<string, Entry[]>();

  addEventListener(type: string, listener: Listener | null, options?: boolean | ListenerOptions): void {
    const entries = this.#entries.get(type) ?? [];
    if (listener === null || entries.some((entry) => entry.listener === listener)) return;
    const { once = false, signal } = typeof options === 'object' ? options : {};
    if (signal?.aborted === true) return;
    this.#entries.set(type, [...entries, { listener, isOnce: once }]);
    signal?.addEventListener('abort', () => {
      this.removeEventListener(type, listener);
    });
  }

  removeEventListener(type: string, listener: Listener | null): void {
    this.#entries.set(
      type,
      (this.#entries.get(type) ?? []).filter((entry) => entry.listener !== listener),
    );
  }

  dispatchEvent(event: Event): boolean {
    event.target = event.currentTarget = this;
    const property: unknown = Reflect.get(this, `on${event.type}`);
    if (typeof property === 'function') Reflect.apply(property, this, [event]);
    for (const { listener, isOnce } of this.#entries.get(event.type) ?? []) {
      if (event.isStopped) break;
      if (isOnce) this.removeEventListener(event.type, listener);
      if (typeof listener === 'function') listener.call(this, event);
      else listener.handleEvent(event);
    }
    return !event.defaultPrevented;
  }
}

const CODES: { readonly [name: string]: number } = {
  AbortError: 20,
  TimeoutError: 23,
  DataCloneError: 25,
  InvalidStateError: 11,
};

export class DOMException extends Error {
  readonly code: number;

  constructor(message = '', options: string | { readonly name?: string; readonly cause?: unknown } = 'Error') {
    super(message);
    const name = typeof options === 'string' ? options : (options.name ?? 'Error');
    Object.defineProperty(this, 'name', { value: name, configurable: true, enumerable: false });
    this.code = CODES[name] ?? 0;
  }
}

export class AbortSignal extends EventTarget {
  aborted = false;
  reason: unknown = undefined;
  onabort: unknown = null;

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal();
    abort(signal, reason);
    return signal;
  }

  static timeout(delayMs: number): AbortSignal {
    const signal = new AbortSignal();
    setTimeout(() => {
      abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    }, delayMs).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const any = new AbortSignal();
    for (const signal of signals) {
      if (signal.aborted) abort(any, signal.reason);
      else {
        signal.addEventListener(
          'abort',
          () => {
            abort(any, signal.reason);
          },
          { once: true },
        );
      }
    }
    return any;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }
}

function abort(
  signal: AbortSignal,
  reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
): void {
  if (signal.aborted) return;
  signal.aborted = true;
  signal.reason = reason;
  signal.dispatchEvent(new Event('abort'));
}

class AbortController {
  readonly signal = new AbortSignal();

  abort(reason?: unknown): void {
    abort(this.signal, reason);
  }
}

function fetch(url: unknown): Promise<never> {
  return new Promise((_resolve, reject) => {
    addCompleted(() => {
      reject(new TypeError('fetch failed', { cause: refused(String(url)) }));
    });
  });
}

export function webModule(): unknown {
  return { Event, CustomEvent, EventTarget, DOMException, AbortSignal, AbortController, fetch };
}
