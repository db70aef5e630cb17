/** Validates JSON that this program has written to a file, a database or a queue. */
import { z } from 'zod';

/** Returns a schema for text that contains JSON of the given schema. */
export function jsonText<Schema extends z.ZodType>(schema: Schema) {
  return z
    .string()
    .transform((value, context): unknown => {
      try {
        return JSON.parse(value);
      } catch {
        context.addIssue('is not JSON');
        return z.NEVER;
      }
    })
    .pipe(schema);
}
