/** Errors and rejections that the program does not handle, and the end of a process. */
import { exitSignal, hooks, state } from './event-loop.ts';
import { disconnect, host } from '../host.ts';
import { inspect } from '../globals/inspect.ts';

interface Emitter {
  exitCode?: number | string | null | undefined;
  listenerCount(event: string): number;
  emit(event: string, ...given: unknown[]): boolean;
}

/**
 * Node.js ends with this code if a module still waits for something at its top level, and nothing can happen any more.
 */
const UNSETTLED = 13;
/** Intrinsic, so that it works for every promise of the context. */
const then: unknown = Reflect.get(Promise.prototype, 'then');

const main = { isUnsettled: false };

export function watch(process: Emitter): void {
  hooks.onError = (error) => {
    fail(process, error, 'uncaughtException');
  };
  hooks.onRejections = () => reportRejections(process);
  hooks.onIdle = () => {
    process.emit('beforeExit', Number(process.exitCode ?? 0));
    if (state.pending === 0 && state.exitCode === null) end(process, main.isUnsettled ? UNSETTLED : undefined);
  };
}

/** A module ends when this promise is settled. */
export function awaitMain(promise: unknown): void {
  if (!(promise instanceof Promise)) return;
  main.isUnsettled = true;
  const settled = (): void => {
    main.isUnsettled = false;
  };
  promise.then(settled, (error: unknown) => {
    settled();
    if (state.exitCode === null) hooks.onError(error);
  });
}

/** Runs the listeners of `exit`, and ends the process. */
export function end(process: Emitter, code: unknown): void {
  if (state.exitCode !== null) return;
  if (code !== undefined && code !== null) process.exitCode = Number(code);
  if (!isEnding) {
    isEnding = true;
    try {
      process.emit('exit', Number(process.exitCode ?? 0));
    } catch (error) {
      if (error !== exitSignal) fail(process, error, 'uncaughtException');
    }
  }
  state.exitCode = Number(process.exitCode ?? 0) & 0xff;
  disconnect(exitSignal);
}

let isEnding = false;

function fail(process: Emitter, error: unknown, origin: string): void {
  if (error === exitSignal) return;
  if (!isEnding && process.listenerCount('uncaughtException') > 0) {
    try {
      process.emit('uncaughtException', error, origin);
      return;
    } catch (another) {
      if (another !== exitSignal) die(process, another, 7);
      return;
    }
  }
  die(process, error, 1);
}

function die(process: Emitter, error: unknown, code: number): void {
  const text = error instanceof Error ? inspect(error) : `Uncaught ${inspect(error)}`;
  host.print(2, `${text}\n\nNode.js ${NODE_VERSION}\n`);
  end(process, code);
}

export const NODE_VERSION = 'v20.19.0';

/** Returns whether reactions have to run. */
function reportRejections(process: Emitter): boolean {
  const promises = host.takeUnobserved();
  if (promises.length === 0) return false;
  const rejections: { readonly reason: unknown; readonly promise: unknown }[] = [];
  host.unobserved(() => {
    for (let i = 0; i < promises.length; i++) {
      const promise = promises[i];
      if (typeof then === 'function') {
        Reflect.apply(then, promise, [
          undefined,
          (reason: unknown) => {
            rejections.push({ reason, promise });
          },
        ]);
      }
    }
    host.settle();
  });
  for (const { reason, promise } of rejections) {
    if (state.exitCode !== null) return false;
    if (process.listenerCount('unhandledRejection') === 0) fail(process, rejectionError(reason), 'unhandledRejection');
    else process.emit('unhandledRejection', reason, promise);
  }
  return rejections.length > 0;
}

/** As Node.js does, an error is reported itself, and anything else in an error that says what happened. */
function rejectionError(reason: unknown): unknown {
  if (reason === exitSignal || reason instanceof Error) return reason;
  const error = new Error(
    'This error originated either by throwing inside of an async function without a catch block, ' +
      ('or by rejecting a promise which was not handled with .catch(). ' +
        `The promise rejected with the reason "${inspect(reason)}".`),
  );
  return Object.assign(error, { name: 'UnhandledPromiseRejection', code: 'ERR_UNHANDLED_REJECTION' });
}
