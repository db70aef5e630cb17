/**
 * The format of jobs and results in the queue. A job can only name built-in systems and mutants; it never
 * contains code. Both are validated and limited in size, because anybody with access to Redis could have
 * written them.
 */
import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { jsonText } from '../../io/json-text.ts';
import type { Plan } from '../../kernel/plan.ts';
import { swarmOptions } from '../../loading/run-options.ts';
import { parseCase } from '../../run/cases/case.ts';
import { findProfile } from '../../run/plans/profile.ts';
import { UNDECIDED } from '../../run/plans/swarm.ts';
import { findVariant } from '../../system-interface/variants.ts';
import { findSystem, systems } from '../../systems/registry.ts';
import type { SeedResult } from '../results/fold.ts';
import { violationSchema } from '../results/fold-schema.ts';
import type { BatchResult, BatchTask, SeedSpec } from '../workers/batch.ts';

/** The maximum number of seeds in a job, which is also the largest batch size. */
const MOST_SEEDS = 2000;
/** The maximum size of an uncompressed result. It is ten times the size that the largest batch needs. */
const MOST_BYTES = 64 * 1024 * 1024;

const whole = z.int().min(0);
/** The same maximum as `--from`. */
const seed = whole.max(2 ** 52);
/** A number from one run. The limit ensures that sums of many runs remain exact. */
const amount = whole.max(2 ** 40);
const text = z.string().max(100_000);
const stopAt = z.enum(['rule', 'outcome', 'client', 'end']);

const specSchema = z.strictObject({
  system: text,
  profile: text,
  mutant: text.optional(),
  nodes: z.int().min(1).max(15).optional(),
  fixed: z.record(text, z.json()).optional(),
  stopAt,
  known: z.array(text).max(10_000),
});

/** Returns the settings that all jobs of a campaign share, as text for Redis. */
export function packSpec({ source, profile, swarm, stopAt: stop, known }: SeedSpec): string {
  if (source.type !== 'name') throw new Error('only registered systems travel');
  return JSON.stringify({ system: source.name, profile, ...swarm, stopAt: stop, known: [...(known ?? [])] });
}

/** Returns null if the text is invalid, or if this program does not have the system, profile or mutant. */
export function unpackSpec(json: string): SeedSpec | null {
  const parsed = jsonText(specSchema).safeParse(json);
  if (!parsed.success) return null;
  const { system: name, profile, mutant, nodes, fixed, stopAt: stop, known } = parsed.data;
  const system = findSystem(name);
  if (system === undefined || findProfile(system, profile) === undefined) return null;
  if (mutant !== undefined && findVariant(system, mutant) === undefined) return null;
  const swarm = swarmOptions(mutant, nodes, fixed);
  const source = { type: 'name', name } as const;
  return { source, profile, swarm, stopAt: stop, measures: true, known: new Set(known) };
}

const jobSchema = z.strictObject({
  campaign: z.string().regex(/^[0-9a-f-]{36}$/),
  from: seed,
  count: z.int().min(1).max(MOST_SEEDS),
  until: z.enum(['rule', 'outcome', 'client', 'any']).optional(),
  plans: z.array(z.unknown()).max(MOST_SEEDS).optional(),
});

/** A batch of seeds. `campaign` identifies the campaign whose `SeedSpec` applies. */
export type Job = Readonly<z.infer<typeof jobSchema>>;

export function jobOf(campaign: string, { from, count, until, plans }: BatchTask): Job {
  return {
    campaign,
    from,
    count,
    ...(until === undefined ? {} : { until }),
    ...(plans === undefined ? {} : { plans: [...plans] }),
  };
}

export function parseJob(value: unknown): Job | null {
  const parsed = jobSchema.safeParse(value);
  return parsed.success ? parsed.data : null;
}

/** Returns null if this program cannot run one of the plans. */
export function taskOf({ from, count, until, plans }: Job, spec: SeedSpec): BatchTask | null {
  const parsed = plans?.map((plan): Plan | null => {
    const read = parseCase({ ...UNDECIDED, plan, stopAt: spec.stopAt }, systems());
    return read.ok ? read.testCase.plan : null;
  });
  const read = parsed?.filter((plan) => plan !== null);
  if (read !== undefined && read.length !== count) return null;
  return {
    spec,
    from,
    count,
    ...(until === undefined ? {} : { until }),
    ...(read === undefined ? {} : { plans: read }),
  };
}

const measure = z.strictObject({ name: text, unit: z.enum(['us', 'times']), value: amount });
const resultSchema = z.union([
  z.strictObject({
    type: z.literal('ran'),
    seed,
    outcome: z.strictObject({
      verdict: z.enum(['passed', 'violated', 'unknown']),
      violations: z.array(violationSchema),
      unknown: text.nullable(),
      digest: text,
      events: amount,
      virtualUs: amount,
      goals: z.record(text, amount),
      measures: z.array(measure).exactOptional(),
      tookEffect: amount.exactOptional(),
    }),
    states: z.array(z.int()).exactOptional(),
    measured: z.strictObject({ struck: z.array(z.tuple([text, amount])), answered: amount }).exactOptional(),
  }),
  z.strictObject({ type: z.literal('broken'), seed, reason: text }),
]);
const answerSchema = z.strictObject({
  from: seed,
  results: z.array(resultSchema).min(1).max(MOST_SEEDS),
  wallMs: z.number().min(0),
});

/** The results of a job, starting with the seed `from`. */
export interface Answer extends BatchResult {
  readonly from: number;
}

export function packAnswer(answer: Answer): Buffer {
  return gzipSync(JSON.stringify(answer), { level: 1 });
}

/** Returns null if the bytes are invalid, or if the seeds are not consecutive. */
export function unpackAnswer(bytes: Buffer): Answer | null {
  const parsed = jsonText(answerSchema).safeParse(unzipped(bytes));
  if (!parsed.success) return null;
  const { from, results, wallMs } = parsed.data;
  return results.every((result, i) => result.seed === from + i)
    ? { from, results: results satisfies readonly SeedResult[], wallMs }
    : null;
}

function unzipped(bytes: Buffer): string {
  try {
    return gunzipSync(bytes, { maxOutputLength: MOST_BYTES }).toString();
  } catch {
    return '';
  }
}
