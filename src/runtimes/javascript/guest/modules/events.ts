/** The module `events`: the package of this name, and the functions of Node.js that it lacks. */
import { EventEmitter } from './emitter.ts';

type Listener = (...given: unknown[]) => void;

interface Options {
  readonly signal?: AbortSignal;
  /** Events that end the iteration. */
  readonly close?: readonly string[];
}

/** Iterates over the events of this name. */
function on(emitter: EventEmitter, event: string | symbol, options: Options = {}): AsyncIterableIterator<unknown[]> {
  const events: unknown[][] = [];
  const errors: unknown[] = [];
  let isOver = false;
  let wake = (): void => {};
  const onEvent = (...given: unknown[]): void => {
    events.push(given);
    wake();
  };
  const onError = (error: unknown): void => {
    errors.push(error);
    wake();
  };
  const stop = (): void => {
    isOver = true;
    emitter.removeListener(event, onEvent);
    emitter.removeListener('error', onError);
    wake();
  };
  emitter.on(event, onEvent);
  if (event !== 'error') emitter.on('error', onError);
  for (const name of options.close ?? []) emitter.once(name, stop);
  options.signal?.addEventListener('abort', () => {
    onError(aborted(options.signal));
  });
  async function* iterate(): AsyncGenerator<unknown[], undefined> {
    try {
      for (;;) {
        const next = events.shift();
        if (next !== undefined) yield next;
        else if (errors.length > 0) throw errors.shift();
        else if (isOver) return undefined;
        else {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        }
      }
    } finally {
      stop();
    }
  }
  return iterate();
}

/** Resolves with the arguments of the next event of this name. Rejects if an error comes first, or the signal. */
async function once(emitter: EventEmitter, event: string | symbol, { signal }: Options = {}): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const settle = (end: () => void): void => {
      emitter.removeListener(event, onEvent);
      emitter.removeListener('error', onError);
      signal?.removeEventListener('abort', onAbort);
      end();
    };
    const onEvent = (...given: unknown[]): void => {
      settle(() => {
        resolve(given);
      });
    };
    const onError = (error: unknown): void => {
      settle(() => {
        reject(asError(error));
      });
    };
    const onAbort = (): void => {
      settle(() => {
        reject(aborted(signal));
      });
    };
    emitter.once(event, onEvent);
    if (event !== 'error') emitter.once('error', onError);
    signal?.addEventListener('abort', onAbort, { once: true });
    if (signal?.aborted === true) onAbort();
  });
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error), { cause: error });
}

/** Node.js says so, whatever the reason of the signal is. */
function aborted(signal: AbortSignal | undefined): Error {
  return Object.assign(new Error('The operation was aborted', { cause: signal?.reason }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  });
}

function addAbortListener(signal: AbortSignal, listener: Listener): Disposable {
  if (signal.aborted) {
    queueMicrotask(() => {
      listener();
    });
  } else signal.addEventListener('abort', listener, { once: true });
  return {
    [Symbol.dispose]: () => {
      signal.removeEventListener('abort', listener);
    },
  };
}

export function eventsModule(): unknown {
  return Object.assign(EventEmitter, {
    on,
    once,
    addAbortListener,
    errorMonitor: Symbol('events.errorMonitor'),
    captureRejectionSymbol: Symbol.for('nodejs.rejection'),
    captureRejections: false,
    getEventListeners: (emitter: EventEmitter, event: string) => emitter.listeners(event),
    setMaxListeners: (count: number, ...emitters: EventEmitter[]) => {
      for (const emitter of emitters) emitter.setMaxListeners(count);
    },
    getMaxListeners: (emitter: EventEmitter) => emitter.getMaxListeners(),
  });
}
