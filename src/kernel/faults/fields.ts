/**
 * Schemas of the values that faults and other parts of a case consist of.
 */
import { z } from 'zod';
import type { Json, Target } from '../plan-parts.ts';

/** A thousand virtual hours. */
export const MAX_US = 3_600_000_000_000;
export const MAX_NODES = 31;
const MAX_NODE = 1000;

export function count(min: number, max: number): z.ZodInt {
  return z.int().min(min).max(max);
}

/** A list of at most `most` elements. Its length is checked before its elements are. */
export function list<Element extends z.ZodType>(most: number, element: Element) {
  const short = z.custom<readonly unknown[]>((value) => !Array.isArray(value) || value.length <= most, {
    error: (issue) => `must have at most ${most} elements, but has ${lengthOf(issue.input)}`,
  });
  return short.pipe(z.array(element).readonly());
}

function lengthOf(value: unknown): number {
  return Array.isArray(value) ? value.length : 0;
}

/** The values that have these schemas. */
export type ValuesOf<Schemas> = {
  readonly [name in Exclude<keyof Schemas, OptionalIn<Schemas>>]: z.output<Schemas[name]>;
} & { readonly [name in OptionalIn<Schemas>]?: z.output<Schemas[name]> };

type OptionalIn<Schemas> = {
  [name in keyof Schemas]: Schemas[name] extends z.ZodExactOptional ? name : never;
}[keyof Schemas];

/** Any JSON. The system checks it. */
export const json = z.custom<Json>((value) => value !== undefined, 'is missing');
export const micros = count(0, MAX_US);
export const driftPpm = count(-500_000, 500_000);
export const name = z.string().min(1).max(200);
export const node = count(0, MAX_NODE);
export const target: z.ZodType<Target> = z.union([node, z.literal('subject')], {
  error: `must be the number of a node (up to ${MAX_NODE}), or "subject" in a triggered fault`,
});
export const message = z
  .string()
  .max(300)
  .regex(/^[1-9]\d*>[1-9]\d*\/[^/]+\/[1-9]\d*(\/copy)?$/, {
    error: 'must name a message by its link, type and number, such as "1>2/appendEntries/3"',
  });
