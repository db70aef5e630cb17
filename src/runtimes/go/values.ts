/**
 * The JavaScript values that a Go program sees through `syscall/js`. Objects and functions are simulated, so a program
 * can reach nothing but what `global.ts` offers.
 */

export type Value = undefined | null | boolean | number | string | Uint8Array | Value[] | ObjectValue;

export interface ObjectValue {
  get(name: string): Value;
  set(name: string, value: Value): void;
}

/** `self` is the object whose member is called. */
type Call = (args: readonly Value[], self: Value) => Value;

export class PlainObject implements ObjectValue {
  readonly members: Map<string, Value>;

  constructor(members: Readonly<Record<string, Value>> = {}) {
    this.members = new Map(Object.entries(members));
  }

  get(name: string): Value {
    return this.members.get(name);
  }

  set(name: string, value: Value): void {
    this.members.set(name, value);
  }
}

export class FunctionValue implements ObjectValue {
  readonly call: Call;
  /** For functions that create values with `new`. */
  readonly isInstance: (value: Value) => boolean;

  constructor(call: Call, isInstance: (value: Value) => boolean = () => false) {
    this.call = call;
    this.isInstance = isInstance;
  }

  get(): Value {
    return undefined;
  }

  set(): void {}
}

/** An exception that a Go program can catch. `code` is the name of a POSIX error. */
export class ThrownValue extends Error {
  override readonly name = 'ThrownValue';
  readonly code: string | undefined;

  constructor(message: string, code?: string) {
    super(message);
    this.code = code;
  }
}

/** Returns the error as the program sees it. */
export function errorValue(message: string, code: string | undefined): ObjectValue {
  return new PlainObject({ message, code });
}

export function memberOf(value: Value, name: string): Value {
  if (value === undefined || value === null) {
    throw new ThrownValue(`cannot read the member ${name} of ${String(value)}`);
  }
  if (typeof value !== 'object') return undefined;
  if (value instanceof Uint8Array || Array.isArray(value)) return name === 'length' ? value.length : undefined;
  return value.get(name);
}

export function setMember(value: Value, name: string, member: Value): void {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array || Array.isArray(value)) return;
  value.set(name, member);
}

export function elementOf(value: Value, index: number): Value {
  return value instanceof Uint8Array || Array.isArray(value) ? value[index] : undefined;
}

export function setElement(value: Value, index: number, element: Value): void {
  if (value instanceof Uint8Array) value[index] = Number(element);
  else if (Array.isArray(value)) value[index] = element;
}

/** Calls a function. `name` is for the error message. */
export function callValue(called: Value, args: readonly Value[], self: Value, name: string): Value {
  if (called instanceof FunctionValue) return called.call(args, self);
  throw new ThrownValue(`${name} is not a function here`);
}

export function textOf(value: Value): string {
  if (typeof value === 'object' && value !== null) return '[object]';
  return String(value);
}
