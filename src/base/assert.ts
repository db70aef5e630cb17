/**
 * Assertions against programming errors. They are always enabled. Expected failures are returned as data
 * instead.
 */

/** Throws if `condition` is false. The message ends with `values`, which are formatted only in this case. */
export function assert(condition: boolean, message: string, ...values: readonly unknown[]): asserts condition {
  if (!condition) throw new AssertionError(message, values);
}

export class AssertionError extends Error {
  /** The condition that failed, without the values. It is the same every time the same assertion fails. */
  readonly condition: string;

  constructor(condition: string, values: readonly unknown[]) {
    super(values.length === 0 ? condition : `${condition}: ${values.map(show).join(', ')}`);
    this.name = 'AssertionError';
    this.condition = condition;
  }
}

/** For the `default` branch of a `switch` over a discriminated union: missing cases do not compile. */
export function unreachable(value: never): never {
  throw new AssertionError('unreachable case', [value]);
}

/** Returns the element at `index`. Throws if there is none. */
export function at<T>(array: ArrayLike<T>, index: number): T {
  const value = array[index];
  if (value === undefined) throw new AssertionError('index out of range', [index, array.length]);
  return value;
}

/** Returns `value`. Throws if it is undefined. */
export function present<T>(value: T | undefined, message: string): T {
  if (value === undefined) throw new AssertionError(message, []);
  return value;
}

function show(value: unknown): string {
  if (typeof value === 'string') return value;
  const text: unknown = JSON.stringify(value);
  return typeof text === 'string' ? text : typeof value;
}
