/**
 * What `AsyncLocalStorage` stores. Everything that a call starts sees the values of this call, also if it happens
 * later.
 */
import { host } from '../host.ts';

type Values = ReadonlyMap<object, unknown>;

const NONE: Values = new Map();
let values: Values = NONE;
let isUsed = false;

export function useFrames(): void {
  if (isUsed) return;
  isUsed = true;
  host.followPromises(
    () => values,
    (frame) => {
      values = frame instanceof Map ? frame : NONE;
    },
  );
}

export function valueFor(key: object): unknown {
  return values.get(key);
}

export function setValue(key: object, value: unknown): void {
  values = new Map([...values, [key, value]]);
}

/** Runs a part of the program, and then restores the values. */
export function withValues<T>(frame: Values, body: () => T): T {
  const previous = values;
  values = frame;
  try {
    return body();
  } finally {
    values = previous;
  }
}

export function withValue<T>(key: object, value: unknown, body: () => T): T {
  return withValues(new Map([...values, [key, value]]), body);
}

/** Returns a function that runs with the present values. */
export function bound<Given extends unknown[], T>(callback: (...given: Given) => T): (...given: Given) => T {
  if (!isUsed) return callback;
  const frame = values;
  return (...given) => withValues(frame, () => callback(...given));
}
