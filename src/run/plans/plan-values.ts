/**
 * The parts of a plan that a user may fix for a whole campaign, by path, with the values that each accepts.
 * Both are derived from the schema of a case.
 */
import { z } from 'zod';
import { enumerated } from '../../system-interface/words.ts';
import { LIMITS, planSchema } from '../cases/case-schema.ts';
import { shortJson } from '../cases/problems.ts';

export interface PlanValue {
  /** The path of the part, such as `network.lossPpm`. */
  readonly path: string;
  /** A description of the accepted values, such as `a whole number from 0 to 1000000`. */
  readonly values: string;
  /**
   * Whether the part is an object with arbitrary members, which have paths too. For example, the system
   * defines the members of `workload.mix`.
   */
  readonly isOpen: boolean;
  accepts(value: unknown): boolean;
}

const { network, disk, clocks, workload, faults, phases } = planSchema.shape;

/**
 * The parts of a plan that users may fix. The other parts have command-line options of their own, or are only
 * for scripts.
 */
const PARTS: { readonly [part: string]: z.core.$ZodType } = {
  network: z.strictObject(network.shape).omit({ held: true }),
  disk,
  clocks,
  workload,
  faults,
  phases,
};

export const planValues: readonly PlanValue[] = [
  leaf('nodes', z.int().min(1).max(LIMITS.initialMembers)),
  ...Object.entries(PARTS).flatMap(([part, schema]) => leaves(part, schema)),
];

function leaves(path: string, schema: z.core.$ZodType): readonly PlanValue[] {
  if (schema instanceof z.ZodExactOptional) {
    const { innerType } = schema.def;
    const none = innerType instanceof z.ZodObject ? [leaf(path, z.null())] : [];
    return [...none, ...leaves(path, innerType)];
  }
  if (!(schema instanceof z.ZodObject)) return [leaf(path, schema)];
  return Object.entries<z.core.$ZodType>(schema.shape).flatMap(([name, member]) => leaves(`${path}.${name}`, member));
}

function leaf(path: string, schema: z.core.$ZodType): PlanValue {
  return {
    path,
    values: valuesOf(path, schema),
    isOpen: schema instanceof z.ZodCustom,
    accepts: (value) => z.safeParse(schema, value).success,
  };
}

function valuesOf(path: string, schema: z.core.$ZodType): string {
  if (schema instanceof z.ZodNumber) return `a whole number from ${schema.minValue ?? ''} to ${schema.maxValue ?? ''}`;
  if (schema instanceof z.ZodBoolean) return 'true or false';
  if (schema instanceof z.ZodNull) return 'null';
  if (schema instanceof z.ZodEnum) {
    return enumerated(
      schema.options.map((option) => shortJson(option)),
      'or',
    );
  }
  return path === 'faults' ? 'a list of faults, as in a case' : 'an object, as in a case';
}
