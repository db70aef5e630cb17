/**
 * Parses unknown input with zod schemas, and turns zod's issues into `Problem`s.
 */
import type { z } from 'zod';
import type { Parsed, Problem } from './system.ts';

/** For a list with many invalid elements, only this many problems are reported. */
const MOST_PROBLEMS = 20;

const EXPECTED: { readonly [type: string]: string } = {
  int: 'a whole number',
  number: 'a number',
  string: 'a string',
  array: 'a list',
  object: 'an object',
  boolean: 'true or false',
};

type Immutable<T> = { readonly [Key in keyof T]: Immutable<T[Key]> };

/** What a zod schema accepts, with read-only members. */
export type DocumentOf<Schema extends z.ZodType> = Immutable<z.output<Schema>>;

/** Parses unknown input with a zod schema. */
export function parsedBy<T>(schema: z.ZodType<T>, input: unknown): Parsed<T> {
  const result = schema.safeParse(input);
  if (result.success) return { ok: true, value: result.data };
  return { ok: false, problems: result.error.issues.map((issue) => problemOf(issue, input)) };
}

/**
 * Parses each element of a list. `check` may compare an element with the previous ones, and returns a problem
 * if it does not fit them. After the first problem, `check` is not called again, because the previous
 * elements are incomplete.
 */
export function parsedEach<T>(
  inputs: readonly unknown[],
  parse: (input: unknown) => Parsed<T>,
  check: (element: T) => Problem | null,
): Parsed<readonly T[]> {
  const elements: T[] = [];
  const problems: Problem[] = [];
  for (let i = 0; i < inputs.length && problems.length < MOST_PROBLEMS; i++) {
    const parsed = parse(inputs[i]);
    if (!parsed.ok) {
      problems.push(...below([i], parsed.problems));
    } else if (problems.length === 0) {
      elements.push(parsed.value);
      const problem = check(parsed.value);
      if (problem !== null) problems.push(...below([i], [problem]));
    }
  }
  return problems.length > 0 ? { ok: false, problems } : { ok: true, value: elements };
}

/** Turns the problems of a part into problems of the whole value, in which the part is at `path`. */
export function below(path: readonly PropertyKey[], problems: readonly Problem[]): readonly Problem[] {
  const base = pathText(path);
  return problems.map((problem) => {
    const inner = problem.path === '' || problem.path.startsWith('[') ? problem.path : `.${problem.path}`;
    return { ...problem, path: `${base}${inner}` };
  });
}

/** Returns a path as text, such as `plan.faults[3].at` or `choices.overrides["net/1>2/vote/1/lost"]`. */
export function pathText(path: readonly PropertyKey[]): string {
  let text = '';
  for (const key of path) {
    if (typeof key === 'number') text += `[${key}]`;
    else if (typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key)) text += text === '' ? key : `.${key}`;
    else text += `[${JSON.stringify(String(key))}]`;
  }
  return text;
}

/** Returns the value at a path. Only own members count, because data may use a name like `constructor`. */
export function memberAt(input: unknown, path: readonly PropertyKey[]): unknown {
  let value = input;
  for (const key of path) {
    if (typeof value !== 'object' || value === null) return undefined;
    value = Object.getOwnPropertyDescriptor(value, key)?.value;
  }
  return value;
}

function problemOf(issue: z.core.$ZodIssue, input: unknown): Problem {
  if (issue.code === 'unrecognized_keys') {
    const path = [...issue.path, ...issue.keys.slice(0, 1)];
    return { path: pathText(path), problem: 'is not known here', value: memberAt(input, path) };
  }
  const value = memberAt(input, issue.path);
  return {
    path: pathText(issue.path),
    problem: issue.code === 'invalid_type' ? typeProblem(issue.expected, value) : issue.message,
    value,
  };
}

/** Says which type a value must have, or that the value is missing. */
export function typeProblem(type: string, found: unknown): string {
  const expected = EXPECTED[type] ?? type;
  return found === undefined ? `is missing: it must be ${expected}` : `must be ${expected}`;
}
