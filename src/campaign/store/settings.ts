/**
 * The stored settings of a campaign. They are sufficient to resume it, to repeat it and to describe it.
 */
import { z } from 'zod';
import type { FixedValues } from '../../system-interface/system.ts';

const whole = z.int().min(0);
const text = z.string();

export const settingsSchema = z.strictObject({
  /** The options as given, or null. For a shard, these are its own seeds. */
  seeds: whole.nullable(),
  seconds: z.number().min(0).nullable(),
  from: whole,
  guided: z.boolean(),
  mutant: text.nullable(),
  profile: text.nullable(),
  nodes: whole.nullable(),
  /** Values that were the same in every run (`--set`). Absent: all values were drawn. */
  fixed: z
    .custom<FixedValues>((value) => typeof value === 'object' && value !== null, 'must be an object')
    .exactOptional(),
  stopAt: z.enum(['rule', 'outcome', 'client', 'end']),
  stopOnFirst: z.boolean(),
  shrinkAttempts: whole.nullable(),
  system: text.nullable(),
  known: text.nullable(),
  /** For each signature, the file of a case that shows it. */
  knownSignatures: z.record(text, text),
  /** The shard that this campaign ran, with the seeds of the whole campaign. Null: no shard. */
  shard: z.strictObject({ index: whole.min(1), of: whole.min(1), from: whole, seeds: whole }).nullable(),
  /** Whether the campaign was created by `merge`. */
  merged: z.boolean(),
  /** Further details for the summary. */
  setup: z.strictObject({
    system: text,
    profile: text,
    mutant: text.nullable(),
    unreachable: text.nullable(),
    beyondModel: z.boolean(),
    shrinkAttempts: whole,
  }),
});

export type StoredSettings = Readonly<z.infer<typeof settingsSchema>>;
