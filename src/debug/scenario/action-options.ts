/** The options of the actions in a script, whose times are milliseconds, and their conversion for the simulator. */
import type { Micros } from '../../protocol.ts';

export interface CrashOptions {
  /** How many of the records survive that the disk has not synced yet. Default: all. */
  readonly keeps?: number;
  /** Whether the first record that does not survive leaves a damaged record on the disk. */
  readonly torn?: boolean;
  /** The node restarts after this time. Default: it stays down until `restart` or `recover`. */
  readonly downMs?: number;
}

/** The duration of a fault. */
export interface Lasting {
  /** Default: until everything is healed. */
  readonly forMs?: number;
}

export interface IsolateOptions extends Lasting {
  /**
   * How many other nodes stay connected to it. These are the next ones by ID, starting over after the last;
   * if negative, the previous ones. Default: 0.
   */
  readonly mates?: number;
}

export interface RecoverOptions {
  /**
   * The heal comes after this time, before all other events of that microsecond. Default: 1, at least 0.001.
   */
  readonly afterMs?: number;
  /** How long the cluster may take to recover after the heal. */
  readonly withinMs: number;
}

/** Returns a duration as a member of a fault, or no member if there is no duration. */
export function lasting<Name extends 'downUs' | 'forUs'>(
  name: Name,
  ms: number | undefined,
): { readonly [name in Name]?: Micros } {
  const given: { [name in Name]?: Micros } = {};
  if (ms !== undefined) given[name] = inMicros(ms);
  return given;
}

export function inMicros(ms: number): number {
  return Math.round(ms * 1000);
}
