/** Parses the settings, the mix of requests and the requests in a case. */
import { z } from 'zod';
import { TRANSACTION_LEVELS } from '../../history/transactions/transaction-levels.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import { parsedBy } from '../../system-interface/parse.ts';
import type { Parsed } from '../../system-interface/system.ts';
import { TOPOLOGIES } from './topology.ts';
import { type ClientCommand, type JsonObject, type MaelstromSettings, NEMESES } from './vocabulary.ts';
import type { Mix } from './workloads/workload.ts';
import { WORKLOAD_NAMES } from './workloads/workload-names.ts';

const settings = z.strictObject({
  workloadName: z.enum(WORKLOAD_NAMES),
  services: z.int().min(1).nullable(),
  nemesis: z.array(z.enum(NEMESES)),
  topology: z.enum(TOPOLOGIES),
  consistency: z.union([z.enum(TRANSACTION_LEVELS), z.array(z.enum(TRANSACTION_LEVELS)).min(1)]),
  availability: z.number().min(0).max(1),
  recoveryUs: z.int().min(0).max(600_000_000),
});

const json: z.ZodType<Json> = z.json();
const body: z.ZodType<JsonObject> = z
  .record(z.string(), json)
  .refine(({ type }) => typeof type === 'string', 'must have a type');
const command = z.strictObject({ client: z.int().min(0), body });

const MOST_KEYS = 100;
const mix = z.strictObject({ readPpm: z.int().min(0).max(1_000_000), keys: z.int().min(1).max(MOST_KEYS) });

export function parseSettings(input: unknown): Parsed<MaelstromSettings> {
  return parsedBy(settings, input);
}

export function parseCommand(input: unknown): Parsed<ClientCommand> {
  return parsedBy(command, input);
}

export function parseOperation(input: unknown): Parsed<JsonObject> {
  return parsedBy(body, input);
}

export function parseMix(input: unknown): Parsed<Mix> {
  return parsedBy(mix, input);
}
