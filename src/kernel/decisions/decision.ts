/**
 * A random decision, complete in one object: how it is drawn, its value in an idle world, its name, its
 * range, and its words. Each has a file in this folder and a line in `decisions.ts`.
 */
import type { z } from 'zod';
import type { Stream } from '../../base/random.ts';
import type { NodeId } from '../../protocol.ts';
import type { Json } from '../plan-parts.ts';

export interface Decision<Input, Value extends Json> extends Drawn<Input, Value>, NamedValue {}

interface Drawn<Input, Value extends Json> {
  /** Consumes the same draws whatever the input is, so that no setting changes the decisions that follow. */
  draw(streams: Streams, input: Input): Value;
  /** What a shrunk case and a script use: the usual value, without chance. */
  idle(input: Input, world: IdleWorld): Value;
}

/** A decision on several values at once, each with its own name. */
export interface CombinedDecision<Input, Value extends Json> extends Drawn<Input, Value> {
  /** Passes each value to `fix`, which returns the one from the table, if there is one. */
  settle(value: Value, fix: <Part extends Json>(named: NamedValue, drawn: Part) => Part): Value;
}

export interface NamedValue {
  readonly subject: 'link' | 'disk' | 'timer' | 'node' | 'client' | 'client or probe';
  /**
   * The name behind that of its subject: `sync/3/time` of `disk/1/sync/3/time`. Ordinals count from 1. `kind`
   * is the type of the message, or the name of the timer.
   */
  name(ordinal: number | string, kind: string): string;
  /** The values that a table may have. Null: operations, which the system parses. */
  readonly range: z.ZodType | null;
  /**
   * Half a sentence: `the 3rd sync of node 1 takes 5 ms`. Null or absent: the name and the value are shown as
   * they are.
   */
  describe?(value: Json, parts: NameParts): string | null;
  /** Error messages do not give the name as an example, because they give a similar one. */
  readonly isNoExample?: boolean;
}

/** The parts of a name. */
export interface NameParts {
  readonly [part: string]: string | undefined;
  /** Its number, as a word: `3rd`. */
  readonly nth: string;
}

/** The random streams of one subject. */
export interface Streams {
  readonly stream: Stream;
  /** A stream of its own for a decision, so that it does not change the others of its subject. */
  apart(name: string): Stream;
}

export interface IdleWorld {
  readonly nodes: readonly NodeId[];
  /** Timers with a random delay do not fire. */
  readonly isStill: boolean;
}
