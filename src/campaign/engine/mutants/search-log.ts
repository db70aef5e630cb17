/**
 * A log of the completed searches for a table of mutants, with one line for each. It allows an interrupted
 * `mutants` command to resume. An entry is valid only if the last seed of the search still has the same
 * digest, because a change of the program can change all results.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { printable } from '../../../base/printable.ts';
import { usageError } from '../../../io/exit.ts';
import { jsonText } from '../../../io/json-text.ts';
import { makeFolder, writeWhole } from '../../../io/whole-file.ts';

const whole = z.int().min(0);
const kill = z.strictObject({ seeds: whole, events: whole, seed: whole, by: z.string() }).nullable();

const taskSchema = z.strictObject({
  /** The id of the mutant or control. */
  id: z.string(),
  profile: z.string(),
  nodes: whole.nullable(),
  from: whole,
  /** The maximum number of seeds. */
  seeds: whole,
  /** Each run ends at the first violation of this class or a more severe one. */
  stopAt: z.enum(['rule', 'outcome', 'client', 'end']),
  /** The search ends at the first violation of this class or a more severe one, or at any violation. */
  until: z.enum(['rule', 'outcome', 'client', 'any']),
  /** The name of a goal to count, or null. */
  goal: z.string().nullable(),
});

const endSchema = z.strictObject({
  trial: z.strictObject({ rule: kill, outcome: kill, client: kill }),
  /** The first violation of any class. */
  first: kill,
  /** The number of seeds that were run. */
  seeds: whole,
  events: whole,
  /** How often the goal was reached. */
  shown: whole,
  /** How often the mutant made a difference; null if this is not counted. */
  tookEffect: whole.nullable().default(null),
  /** How long the runs took, one after the other. Null in files of versions that did not measure it. */
  seconds: z.number().min(0).nullable().default(null),
  /** The last run. If it still has the same digest, the result of the search can be used again. */
  last: z.strictObject({ seed: whole, digest: z.string() }).nullable(),
});

/** Everything that determines the result of a search. */
export type SearchTask = Readonly<z.infer<typeof taskSchema>>;
export type SearchEnd = Readonly<z.infer<typeof endSchema>>;

const line = jsonText(z.strictObject({ task: taskSchema, end: endSchema }));

export function keyOf({ id, profile, nodes, from, seeds, stopAt, until, goal }: SearchTask): string {
  return JSON.stringify([id, profile, nodes, from, seeds, stopAt, until, goal]);
}

export interface SearchLog {
  /** The finished searches of earlier commands, by the key of their task. */
  readonly known: ReadonlyMap<string, SearchEnd>;
  readonly add: (task: SearchTask, end: SearchEnd) => void;
}

/**
 * Reads the existing entries only if `resume` is true, but always adds new ones. Throws if the file cannot be
 * read or written.
 */
export function openSearchLog(file: string, resume: boolean): SearchLog {
  makeFolder(dirname(resolve(file)));
  const known = resume && existsSync(file) ? readEntries(file) : new Map<string, SearchEnd>();
  appendFileSync(file, '');
  return {
    known,
    add: (task, end) => {
      appendFileSync(file, `${JSON.stringify({ task, end })}\n`);
    },
  };
}

/** Reads the existing entries. Only the last line can be invalid, because a crash may have cut it off. */
function readEntries(file: string): ReadonlyMap<string, SearchEnd> {
  const known = new Map<string, SearchEnd>();
  const lines = readFileSync(file, 'utf8').split('\n');
  const kept: string[] = [];
  for (const [i, text] of lines.entries()) {
    if (text === '') continue;
    const parsed = line.safeParse(text);
    if (parsed.success) {
      known.set(keyOf(parsed.data.task), parsed.data.end);
      kept.push(`${text}\n`);
    } else if (i < lines.length - 1) {
      throw usageError(`${printable(file)}:${i + 1}: this line is not a finished search; use another folder (--out)`);
    }
  }
  // Remove an incomplete last line, so that the next entry starts on a new line.
  if (lines.at(-1) !== '') writeWhole(file, kept.join(''));
  return known;
}
