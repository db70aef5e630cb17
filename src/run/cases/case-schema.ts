/**
 * The schema of a case: its members, their types and their limits. `case-names.ts` checks afterwards whether names,
 * such as those of nodes and settings, exist. The schema transforms nothing, so a valid input is returned unchanged.
 */
import { z } from 'zod';
import { at } from '../../base/assert.ts';
import { type FaultTypes, faultTypes } from '../../kernel/faults/fault-types.ts';
import { count, json, list, MAX_NODES, MAX_US, micros, name, node } from '../../kernel/faults/fields.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import type { Case } from './case-type.ts';

/** The limits of a case. */
export const LIMITS = {
  nodes: MAX_NODES,
  initialMembers: 15,
  faults: 10_000,
  initialRecords: 100_000,
  overrides: 1_000_000,
  clients: 1000,
  attempts: 1000,
  events: 10_000_000,
  reseeds: 1000,
  textLength: 65_536,
  depth: 64,
  values: 4_000_000,
} as const;

/** An object with only these members. The message about an unknown member lists the known ones. */
function object<Shape extends z.core.$ZodShape>(shape: Shape): z.ZodObject<Shape, z.core.$strict> {
  return z.strictObject(shape, {
    error: (issue) => (issue.code === 'unrecognized_keys' ? Object.keys(shape).join(' ') : undefined),
  });
}

/** An object whose member names are data, such as node numbers. */
const members = <T>() =>
  z.custom<{ readonly [key: string]: T }>(
    (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
    'must be an object',
  );
const ppm = count(0, 1_000_000);

const latency = object({ minUs: micros, medianUs: micros, tailPpm: ppm, maxUs: micros })
  .refine(({ minUs, medianUs }) => minUs <= medianUs, { path: ['minUs'], error: 'must be at most medianUs' })
  .refine(({ medianUs, maxUs }) => medianUs <= maxUs, { path: ['maxUs'], error: 'must be at least medianUs' });

const bandwidth = count(0, 1_000_000_000_000);
const network = object({
  latency,
  lossPpm: ppm,
  duplicatePpm: ppm,
  cutLossPpm: ppm,
  fifo: z.boolean(),
  bandwidth,
  bulkBandwidth: bandwidth.exactOptional(),
  held: z.boolean(),
});

const workload = object({
  clients: count(0, LIMITS.clients),
  loop: z.enum(['closed', 'open']),
  pace: latency,
  timeoutUs: count(1, MAX_US),
  backoffUs: count(0, MAX_US),
  attempts: count(1, LIMITS.attempts),
  retryUnknown: z.boolean(),
  latency,
  lossPpm: ppm.exactOptional(),
  duplicatePpm: ppm.exactOptional(),
  nearNode: z.boolean().exactOptional(),
  attemptsPerNode: count(1, LIMITS.attempts).exactOptional(),
  operator: object({ pace: latency }).exactOptional(),
  mix: json,
});

const when = object({
  point: name,
  node: node.exactOptional(),
  nth: count(1, 1_000_000_000),
  side: z.enum(['before', 'after', 'durable']),
});

/** When a fault happens: `at` a fixed time, or `when` a node reaches a point. */
const timing = { at: micros.exactOptional(), when: when.exactOptional(), afterUs: micros.exactOptional() };

function faultSchema(types: FaultTypes) {
  const names = Object.keys(types);
  const schemas = Object.entries(types).map(([type, { fields }]) =>
    object({ ...timing, type: z.literal(type), ...fields }),
  );
  return z
    .discriminatedUnion('type', [at(schemas, 0), ...schemas.slice(1)], {
      error: ({ input }) =>
        typeof input === 'object' && input !== null && 'type' in input
          ? `is not a type of fault: ${suggestion(String(input.type), names)}`
          : `must be an object whose type is one of ${names.join(', ')}`,
    })
    .superRefine(({ at: atUs, when: trigger, afterUs }, context) => {
      if (atUs === undefined && trigger === undefined) {
        context.addIssue({
          code: 'custom',
          path: ['at'],
          message: 'is missing: a fault needs a time (`at`) or a trigger (`when`)',
        });
      }
      if (atUs !== undefined && trigger !== undefined) {
        context.addIssue({
          code: 'custom',
          path: ['at'],
          message: "can't be combined with `when`: a fault has either a time or a trigger",
        });
      }
      if (afterUs !== undefined && trigger === undefined) {
        context.addIssue({ code: 'custom', path: ['afterUs'], message: 'needs a trigger (`when`)' });
      }
    });
}

/** The schema of a plan with faults of these types. */
const planSchemaWith = (types: FaultTypes) =>
  object({
    seed: z.string().min(1).max(40),
    system: name,
    mutant: name.exactOptional(),
    nodes: list(LIMITS.nodes, node),
    initial: members<readonly Case['plan']['settings'][]>().exactOptional(),
    settings: json,
    network,
    disk: object({ sync: latency, tornPpm: ppm, gapPpm: ppm.exactOptional() }),
    clocks: object({ driftPpm: members<number>() }),
    workload,
    faults: list(LIMITS.faults, faultSchema(types)),
    phases: object({ chaosUs: micros, calmUs: micros }),
  });

const reseed = object({ atEvent: count(1, LIMITS.events), seed: z.string().min(1).max(40) });

const digest = z.string().regex(/^[0-9a-f]{16}$/, { error: 'must be 16 hexadecimal digits' });
const expectation = object({ digest, checker: name.nullable(), signature: z.string().max(1000).nullable() }).refine(
  ({ checker, signature }) => (checker === null) === (signature === null),
  {
    path: ['signature'],
    error: 'must be null if and only if the checker is null, which means that the run had no violation',
  },
);

export const caseSchemaWith = (types: FaultTypes) =>
  object({
    formatVersion: z.literal(1),
    programVersion: z.string().min(1).max(100),
    plan: planSchemaWith(types),
    choices: object({
      fallback: z.enum(['seeded', 'calm', 'still']),
      overrides: members<Case['plan']['settings']>(),
      reseed: list(LIMITS.reseeds, reseed).exactOptional(),
    }),
    expect: expectation.exactOptional(),
    maxEvents: count(1, LIMITS.events),
    stopAt: z.enum(['rule', 'outcome', 'client', 'end']),
  });

export const caseSchema = caseSchemaWith(faultTypes);
export const planSchema = caseSchema.shape.plan;
