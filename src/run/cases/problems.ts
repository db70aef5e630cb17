/** Describes problems of an input, and translates zod's issues for the person who wrote the file. */
import type { z } from 'zod';
import { printable } from '../../base/printable.ts';
import { suggestion } from '../../system-interface/nearest.ts';
import { memberAt, pathText, typeProblem } from '../../system-interface/parse.ts';
import type { Parsed, Problem } from '../../system-interface/system.ts';
import { enumerated } from '../../system-interface/words.ts';

/**
 * Converts a zod issue into problems. `input` is the value that was checked, and `base` is its path in the
 * file. Each unknown member becomes a problem of its own.
 */
export function problemsOf(
  issue: z.core.$ZodIssue,
  input: unknown,
  base: readonly PropertyKey[] = [],
): readonly Problem[] {
  const at = (path: readonly PropertyKey[], problem: string): Problem => ({
    path: pathText([...base, ...path]),
    problem,
    value: memberAt(input, path),
  });
  if (issue.code !== 'unrecognized_keys') return [at(issue.path, sentence(issue, memberAt(input, issue.path)))];
  const known = issue.message.split(' ');
  return issue.keys.map((key) => at([...issue.path, key], `is unknown here: ${suggestion(key, known)}`));
}

/** Parses a JSON document with a zod schema. */
export function parseDocument<T>(schema: z.ZodType<T>, json: unknown): Parsed<T> {
  const result = schema.safeParse(json);
  if (result.success) return { ok: true, value: result.data };
  return { ok: false, problems: result.error.issues.flatMap((issue) => problemsOf(issue, json)) };
}

/** Describes a problem in one line: the path, what is wrong, and the value that was found. */
export function problemText({ path, problem, value }: Problem): string {
  const where = path === '' ? 'the content' : path;
  return printable(value === undefined ? `${where} ${problem}` : `${where} ${problem}; found ${shortJson(value)}`);
}

/** Formats a value as JSON, cut to `most` characters. */
export function shortJson(value: unknown, most = 120): string {
  const text = clipped(value);
  return text.length <= most ? text : `${text.slice(0, most)}...`;
}

function clipped(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 1000));
  if (Array.isArray(value) && value.length > 20) return `a list of ${value.length} elements`;
  if (typeof value === 'object' && value !== null && Object.keys(value).length > 20) {
    return `an object with ${Object.keys(value).length} members`;
  }
  return value === undefined ? 'nothing' : JSON.stringify(value);
}

function sentence(issue: z.core.$ZodIssue, found: unknown): string {
  if (issue.code === 'invalid_type') return typeProblem(issue.expected, found);
  if (issue.code === 'too_small') return `must be at least ${String(issue.minimum)}${unitOf(issue.origin)}`;
  if (issue.code === 'too_big') return `must be at most ${String(issue.maximum)}${unitOf(issue.origin)}`;
  if (issue.code === 'invalid_value') {
    return `must be ${enumerated(
      issue.values.map((value) => shortJson(value)),
      'or',
    )}`;
  }
  return issue.message;
}

function unitOf(origin: string): string {
  if (origin === 'string') return ' characters long';
  return origin === 'array' ? ' elements long' : '';
}
