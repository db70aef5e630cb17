/**
 * Operations in the form in which user-defined models receive them: a name and plain JavaScript values.
 * Keywords are strings without a colon, maps are objects, and sets are arrays.
 */
import { plainOf } from '../formats/data.ts';
import type { Recording } from '../formats/recording.ts';
import { convertedHistory } from '../judge/converted.ts';
import type { History } from '../judge/history.ts';
import type { Model } from '../judge/model.ts';

export interface Request {
  /** The name of the operation, such as `acquire`. */
  readonly f: string;
  /** The argument of the call, or null if it has none. */
  readonly value: unknown;
}

/** A model of such operations. Its output is the value of the result. */
export type RequestModel<State = unknown> = Model<State, Request>;

/** Converts a recording to a history. Failed operations are omitted, because they did not take effect. */
export function requestHistory({ operations, events }: Recording): History<Request> {
  return convertedHistory(operations, events, ({ process, name, asked, returned, result, call, answer }) => {
    if (result === 'fail') return null;
    const isOpen = result !== 'ok';
    return {
      process,
      input: { f: name, value: asked === undefined ? null : plainOf(asked) },
      output: isOpen || returned === undefined ? null : plainOf(returned),
      isOpen,
      call,
      answer: isOpen ? null : answer,
    };
  });
}

/** Describes an operation, such as `dequeue -> 3`. */
export function describeRequest({ f, value }: Request, output: unknown, isOpen: boolean): string {
  const asked = value === null ? f : `${f} ${JSON.stringify(value)}`;
  return isOpen || output === null || JSON.stringify(output) === JSON.stringify(value)
    ? asked
    : `${asked} -> ${JSON.stringify(output)}`;
}
