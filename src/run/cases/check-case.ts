/**
 * Checks that a value is a valid case, so that it can be run without further checks. Unknown members are
 * reported as problems, so that no part of a case is silently ignored.
 */
import { suggestion } from '../../system-interface/nearest.ts';
import type { Problem, System } from '../../system-interface/system.ts';
import { nameProblems } from './case-names.ts';
import { caseSchema, LIMITS } from './case-schema.ts';
import type { Case } from './case-type.ts';
import { problemsOf } from './problems.ts';

export type ParsedCase =
  | { readonly ok: true; readonly testCase: Case; readonly system: System }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/**
 * Checks a value from `JSON.parse`. `systems` are the systems that a case may name. A case with faults of
 * other types needs its own `schema`.
 */
export function checkCase(json: unknown, systems: readonly System[], schema = caseSchema): ParsedCase {
  const wild = wildness(json);
  if (wild !== null) return { ok: false, problems: [wild] };
  const version = versionProblem(json);
  if (version !== null) return { ok: false, problems: [version] };
  const problems: Problem[] = [];
  if (!hasShape(json, schema, problems)) return { ok: false, problems };
  const name = json.plan.system;
  const system = systems.find((candidate) => candidate.name === name);
  if (system === undefined) {
    const problem = `names an unknown system: ${suggestion(
      name,
      systems.map((known) => known.name),
    )}`;
    return { ok: false, problems: [{ path: 'plan.system', problem, value: name }] };
  }
  problems.push(...nameProblems(json, system));
  return problems.length > 0 ? { ok: false, problems } : { ok: true, testCase: json, system };
}

/** The schema transforms nothing, so a value that passes it is a case without any conversion. */
function hasShape(json: unknown, schema: typeof caseSchema, problems: Problem[]): json is Case {
  const result = schema.safeParse(json);
  if (!result.success) problems.push(...result.error.issues.flatMap((issue) => problemsOf(issue, json)));
  return result.success;
}

function versionProblem(json: unknown): Problem | null {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return { path: '', problem: 'must be a JSON object', value: json };
  }
  const version: unknown = Object.getOwnPropertyDescriptor(json, 'formatVersion')?.value;
  if (version === 1) return null;
  const problem =
    version === undefined ? 'is missing: this is not a case' : 'must be 1, the only version that this program can read';
  return { path: 'formatVersion', problem, value: version };
}

/**
 * Returns the first violation of a limit that holds for the whole value: its depth, its number of values, the
 * length of a text, or a number that JSON cannot represent. It uses no recursion, so that a deeply nested
 * value cannot overflow the stack.
 */
function wildness(json: unknown): Problem | null {
  let level: readonly unknown[] = [json];
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > LIMITS.depth) {
      return { path: '', problem: `must not be nested deeper than ${LIMITS.depth} levels`, value: undefined };
    }
    const next: unknown[] = [];
    for (const value of level) {
      if (typeof value === 'string' && value.length > LIMITS.textLength) {
        return { path: '', problem: `must not contain a text of more than ${LIMITS.textLength} characters`, value };
      }
      if (typeof value === 'number' && !Number.isFinite(value)) {
        return { path: '', problem: 'must not contain a number that is too large for a double', value: String(value) };
      }
      if (typeof value === 'object' && value !== null) for (const member of Object.values(value)) next.push(member);
      if (next.length > LIMITS.values) {
        return { path: '', problem: `must not contain more than ${LIMITS.values} values`, value: undefined };
      }
    }
    level = next;
  }
  return null;
}
