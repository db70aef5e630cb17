/** The module `timers/promises`. */
import { setImmediate as afterCallbacks, setInterval as startInterval, setTimeout as startTimeout } from './timers.ts';

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

export function abortError(signal: AbortSignal): Error {
  return Object.assign(new Error('The operation was aborted', { cause: signal.reason }), {
    name: 'AbortError',
    code: 'ABORT_ERR',
  });
}

function setTimeout<T>(delayMs?: number, value?: T, { signal, ref = true }: Options = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted === true) {
      reject(abortError(signal));
      return;
    }
    const timer = startTimeout(() => {
      resolve(value);
    }, delayMs);
    if (!ref) timer.unref();
    signal?.addEventListener(
      'abort',
      () => {
        timer.close();
        reject(abortError(signal));
      },
      { once: true },
    );
  });
}

function setImmediate<T>(value?: T): Promise<T | undefined> {
  return new Promise((resolve) => {
    afterCallbacks(() => {
      resolve(value);
    });
  });
}

async function* setInterval<T>(delayMs?: number, value?: T, { signal }: Options = {}): AsyncGenerator<T | undefined> {
  let passed = 0;
  let wake = (): void => {};
  const timer = startInterval(() => {
    passed++;
    wake();
  }, delayMs);
  signal?.addEventListener(
    'abort',
    () => {
      wake();
    },
    { once: true },
  );
  try {
    for (;;) {
      if (signal?.aborted === true) throw abortError(signal);
      if (passed === 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      for (; passed > 0; passed--) yield value;
    }
  } finally {
    timer.close();
  }
}

/** `util.promisify` takes these instead of the functions with callbacks. */
const customPromisify = Symbol.for('nodejs.util.promisify.custom');

export function addPromisified(): void {
  for (const [original, value] of [
    [startTimeout, setTimeout],
    [afterCallbacks, setImmediate],
  ] as const) {
    Object.defineProperty(original, customPromisify, { value, configurable: true });
  }
}

export function timersPromises(): unknown {
  const wait = (delayMs: number, options?: Options): Promise<undefined> => setTimeout(delayMs, undefined, options);
  const scheduler = { wait, yield: () => setImmediate() };
  return { setTimeout, setImmediate, setInterval, scheduler };
}
