/** The module `async_hooks`, without the hooks themselves. */
import { bound, setValue, useFrames, valueFor, withValue } from './frames.ts';

type AnyFunction = (this: unknown, ...given: unknown[]) => unknown;

class AsyncResource {
  readonly type: string;
  private readonly enter = bound((body: () => unknown) => body());

  constructor(type: string) {
    this.type = type;
  }

  static bind(callback: AnyFunction): AnyFunction {
    return bound(callback);
  }

  runInAsyncScope(callback: AnyFunction, self?: unknown, ...given: unknown[]): unknown {
    return this.enter(() => callback.apply(self, given));
  }

  bind(callback: AnyFunction): AnyFunction {
    return (...given) => this.runInAsyncScope(callback, undefined, ...given);
  }

  emitDestroy(): this {
    return this;
  }

  asyncId(): number {
    return 1;
  }

  triggerAsyncId(): number {
    return 0;
  }
}

class AsyncLocalStorage {
  static bind(callback: AnyFunction): AnyFunction {
    return bound(callback);
  }

  static snapshot(): (callback: AnyFunction, ...given: unknown[]) => unknown {
    return bound((callback: AnyFunction, ...given: unknown[]) => callback(...given));
  }

  getStore(): unknown {
    return valueFor(this);
  }

  enterWith(store: unknown): void {
    setValue(this, store);
  }

  run(store: unknown, callback: AnyFunction, ...given: unknown[]): unknown {
    return withValue(this, store, () => callback(...given));
  }

  exit(callback: AnyFunction, ...given: unknown[]): unknown {
    return this.run(undefined, callback, ...given);
  }

  disable(): void {
    setValue(this, undefined);
  }
}

export function asyncHooks(): unknown {
  useFrames();
  const hook = { enable: () => hook, disable: () => hook };
  return {
    AsyncLocalStorage,
    AsyncResource,
    createHook: () => hook,
    executionAsyncId: () => 1,
    triggerAsyncId: () => 0,
    executionAsyncResource: () => ({}),
  };
}
