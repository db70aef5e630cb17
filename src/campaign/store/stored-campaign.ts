/**
 * Reads a campaign from a store, and validates all data.
 */
import { z } from 'zod';
import { printable } from '../../base/printable.ts';
import { type WhitewaterError, failure, usageError } from '../../io/exit.ts';
import { flag, shown } from '../../io/invocation.ts';
import { jsonText } from '../../io/json-text.ts';
import { parseCase } from '../../run/cases/case.ts';
import { problemsOf, problemText } from '../../run/cases/problems.ts';
import { UNDECIDED } from '../../run/plans/swarm.ts';
import type { Problem, System } from '../../system-interface/system.ts';
import { type KeptPlan, MOST_PLANS } from '../guidance/corpus.ts';
import { CampaignFold } from '../results/fold.ts';
import { coverageSchema, type FoldState, parseFoldState } from '../results/fold-schema.ts';
import type { CoverageFigures } from '../results/summary-type.ts';
import type { Database } from './database.ts';
import { settingsSchema } from './settings.ts';
import { unpackSituations } from './situations.ts';

export interface StoredCampaign {
  readonly row: CampaignRow;
  readonly fold: CampaignFold;
  /** The shrunk cases by signature. */
  readonly shrunk: ReadonlyMap<string, StoredShrunk>;
  /** The signatures for which --on-violation was run. */
  readonly reported: ReadonlySet<string>;
  /** The number of saved plans of a guided campaign. */
  readonly corpusSize: number;
  /** The coverage figures, if all seeds have run. */
  readonly coverage: CoverageFigures | null;
}

export interface Reading {
  /** The totals of earlier seeds, to which the results are added. Default: all totals start at zero. */
  readonly before?: CampaignFold;
  /**
   * Skips the situations if the coverage figures are stored. This is faster, and sufficient to print the
   * results, but not to continue the campaign.
   */
  readonly forSummary?: boolean;
}

const whole = z.int().min(0);
const text = z.string();
const truth = z.int().transform((value) => value !== 0);

const rowSchema = z.object({
  id: whole,
  started: text,
  updated: text,
  status: z.enum(['running', 'interrupted', 'failed', 'ended']),
  writer: whole,
  owner: text,
  program_version: text,
  system: text,
  profile: text,
  mutant: text.nullable(),
  settings: jsonText(settingsSchema),
  series: text.nullable(),
  generation: whole.nullable(),
  seeds_over: truth,
  stopped: truth,
  first_seed: whole,
  seeds: whole,
  passed: whole,
  failed: whole,
  known_failures: whole,
  unknown: whole,
  broken: whole,
  ungrouped: whole,
  events: whole,
  virtual_us: whole,
  digest: text,
  figures: jsonText(z.unknown()),
  coverage: jsonText(coverageSchema).nullable(),
  wall_seconds: z.number(),
  wall_seconds_shrinking: z.number(),
  error: text.nullable(),
});

/** A row of the table `campaigns`. */
export type CampaignRow = Readonly<z.infer<typeof rowSchema>>;

const shrunkSchema = z.strictObject({
  /** The file name in the folder of the store. */
  file: text,
  faults: whole,
  operations: whole,
  nodes: whole,
  decisions: whole,
  events: whole,
  writtenOut: z.boolean(),
  complete: z.boolean(),
  /** Whether the case can be written as a scenario. */
  playable: z.boolean(),
});

/** The stored information about a shrunk case. */
export type StoredShrunk = Readonly<z.infer<typeof shrunkSchema>>;

const signatureSchema = z.object({
  signature: text,
  checker: text,
  class: text,
  count: whole,
  first_seed: whole,
  seen_by_clients: truth,
  shrunk: jsonText(shrunkSchema).nullable(),
  reported: truth,
});
const goalSchema = z.object({ goal: text, count: whole });
const findingSchema = z.object({ finding: jsonText(z.unknown()) });
const undecidedSchema = z.object({ seed: whole, reason: text, broken: truth });
const situationsSchema = z.object({ runs: z.instanceof(Uint8Array) });
const countSchema = z.object({ plans: whole });
const planSchema = z.object({
  run: whole,
  plan: jsonText(z.unknown()),
  situations: jsonText(z.array(z.int())),
  picked: whole,
});

/** Returns all campaigns in the order in which they were started. */
export function readRows(database: Database): readonly CampaignRow[] {
  const reader = new Reader(database, 'the list of campaigns');
  return database
    .read(() => database.prepare('SELECT * FROM campaigns ORDER BY id').all())
    .map((row) => reader.parse(rowSchema, row));
}

export function readRow(database: Database, id: number): CampaignRow {
  const row = database.read(() => database.prepare('SELECT * FROM campaigns WHERE id = ?').get(id));
  if (row === undefined) throw noCampaign(database, id);
  return new Reader(database, `campaign ${id}`).parse(rowSchema, row);
}

export function readCampaign(database: Database, id: number, { before, forSummary = false }: Reading): StoredCampaign {
  const reader = new Reader(database, `campaign ${id}`);
  return database.read(() => {
    const row = readRow(database, id);
    const {
      settings: { knownSignatures, stopAt },
      first_seed: firstSeed,
    } = row;
    const fold = before ?? new CampaignFold(firstSeed, new Set(Object.keys(knownSignatures)), stopAt);
    const signatures = reader.all(signatureSchema, 'signatures', id, 'first_seed');
    fold.append(readState(reader, row, signatures));
    if (!forSummary || row.coverage === null) readSituations(database, id, fold, reader);
    const shrunk = signatures.flatMap(({ signature, shrunk: small }) =>
      small === null ? [] : [[signature, small] as const],
    );
    const reported = new Set(signatures.flatMap((each) => (each.reported ? [each.signature] : [])));
    const { plans } = countSchema.parse(
      database.prepare('SELECT count(*) AS plans FROM corpus WHERE campaign = ?').get(id),
    );
    return {
      row,
      fold,
      shrunk: new Map(shrunk),
      reported,
      coverage: row.coverage,
      corpusSize: Math.min(plans, MOST_PLANS),
    };
  });
}

/** Reads the rows one by one, because a million seeds have tens of thousands of them. */
function readSituations(database: Database, id: number, { coverage }: CampaignFold, reader: Reader): void {
  const rows = database.prepare('SELECT runs FROM situations WHERE campaign = ? ORDER BY seed');
  for (const row of rows.iterate(id)) {
    if (
      !unpackSituations(reader.parse(situationsSchema, row).runs, (states) => {
        coverage.add(states);
      })
    ) {
      throw reader.unreadable([]);
    }
  }
}

/** Returns the saved plans that a guided campaign continues with. */
export function readCorpus(
  database: Database,
  { id, settings: { stopAt } }: CampaignRow,
  systems: readonly System[],
): readonly KeptPlan[] {
  const reader = new Reader(database, `campaign ${id}`);
  return database
    .read(() => reader.all(planSchema, 'corpus', id, 'run'))
    .map(({ run, plan, situations, picked }) => {
      const parsed = parseCase({ ...UNDECIDED, plan, stopAt }, systems);
      if (!parsed.ok) throw reader.unreadable(parsed.problems);
      return { run, plan: parsed.testCase.plan, states: situations, picked };
    });
}

function readState(
  reader: Reader,
  row: CampaignRow,
  signatures: readonly z.infer<typeof signatureSchema>[],
): FoldState {
  const { id, known_failures: knownFailures, virtual_us: virtualUs, first_seed: firstSeed, figures, digest } = row;
  const { seeds, passed, failed, unknown, broken, ungrouped, events } = row;
  const state = parseFoldState({
    firstSeed,
    seeds,
    passed,
    failed,
    knownFailures,
    unknown,
    broken,
    ungrouped,
    events,
    virtualUs,
    digest,
    figures,
    groups: signatures.map(
      ({ signature, checker, class: checkerClass, count, first_seed: first, seen_by_clients: isSeen }) => ({
        signature,
        checker,
        class: checkerClass,
        count,
        firstSeed: first,
        isSeen,
      }),
    ),
    goals: reader.all(goalSchema, 'goals', id, 'goal').map(({ goal, count }) => [goal, count]),
    findings: reader.all(findingSchema, 'findings', id, 'seed').map(({ finding }) => finding),
    undecided: reader.all(undecidedSchema, 'undecided', id, 'seed'),
  });
  if (state.ok) return state.value;
  throw reader.unreadable(state.problems);
}

function noCampaign(database: Database, id: number): WhitewaterError {
  const ids = readRows(database).map((row) => row.id);
  const known = ids.length === 0 ? 'it contains no campaigns yet' : `the last one is ${ids.at(-1) ?? ''}`;
  return usageError(
    `there is no campaign ${id} in ${printable(shown(database.file))}; ${known}\n` +
      `To list them: ${database.commandLine('list', ...flag('--out', shown(database.folder)))}`,
  );
}

/** Reads and validates rows. Its errors name the campaign that cannot be read. */
class Reader {
  private readonly database: Database;
  private readonly what: string;

  constructor(database: Database, what: string) {
    this.database = database;
    this.what = what;
  }

  all<Schema extends z.ZodType>(schema: Schema, table: string, id: number, order: string): readonly z.infer<Schema>[] {
    const rows = this.database.prepare(`SELECT * FROM ${table} WHERE campaign = ? ORDER BY ${order}`).all(id);
    return rows.map((row) => this.parse(schema, row));
  }

  parse<Schema extends z.ZodType>(schema: Schema, value: unknown): z.infer<Schema> {
    const parsed = schema.safeParse(value);
    if (parsed.success) return parsed.data;
    throw this.unreadable(parsed.error.issues.flatMap((issue) => problemsOf(issue, value)));
  }

  unreadable([problem]: readonly Problem[]): WhitewaterError {
    const why = problem === undefined ? 'its data is damaged' : printable(problemText(problem));
    return failure(
      `${printable(shown(this.database.file))}: ${this.what} cannot be read: ${why}; another program has changed it`,
    );
  }
}
