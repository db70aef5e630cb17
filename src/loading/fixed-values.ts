/**
 * `--set NAME=VALUE` and `--set FILE.json`: reads the values that a user fixes for every run, and checks them
 * against a system.
 */
import { readFileSync } from 'node:fs';
import { printable } from '../base/printable.ts';
import { type WhitewaterError, reasonOf, usageError } from '../io/exit.ts';
import type { Json } from '../kernel/plan-parts.ts';
import { problemText, shortJson } from '../run/cases/problems.ts';
import { merge, numberAt } from '../run/plans/fixed-values.ts';
import { planValues } from '../run/plans/plan-values.ts';
import { drawFixedPlan, drawPlan, type SwarmOptions } from '../run/plans/swarm.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { FixedValues, Problem, Profile, System } from '../system-interface/system.ts';
import { jsonOf, leaves, membersOf, nameOf, planParts, valueOf } from './value-texts.ts';

export interface GivenValues {
  /** Undefined if no value is fixed, except perhaps the number of nodes. */
  readonly fixed: FixedValues | undefined;
  /** The number of nodes from `--nodes` or `--set nodes`. Undefined if not given. */
  readonly nodes: number | undefined;
  /** For the path of each value, its name in messages: `--set heartbeatUs` or `etcd.json: heartbeatUs`. */
  readonly fixedBy: ReadonlyMap<string, string>;
}

interface Given {
  /** The path from the root of a plan. Settings of the system start with `settings`. */
  readonly path: readonly string[];
  readonly value: Json;
  /** The text before the name in messages. */
  readonly source: string;
}

/** Reads all `--set` options in order, and `--nodes`. If a value is given twice, the last one counts. */
export function readValues(words: readonly string[] = [], size?: number): GivenValues {
  const values = new Map<string, Given>();
  for (const each of words.flatMap(readWord)) {
    checkValue(each);
    const name = nameOf(each.path);
    for (const other of values.keys()) {
      if (`${other}.`.startsWith(`${name}.`) || name.startsWith(`${other}.`)) values.delete(other);
    }
    values.set(name, each);
  }
  const nodes = values.get('nodes')?.value ?? size;
  if (size !== undefined && nodes !== size) {
    throw usageError(
      `--nodes ${size} and --set nodes=${printable(shortJson(nodes))} contradict each other; leave one out`,
    );
  }
  values.delete('nodes');
  // Sorted, so that the order in which the values were given makes no difference.
  const order = ([name, { path }]: readonly [string, Given]): string => `${path[0] === 'settings' ? 0 : 1}${name}`;
  const sorted = [...values]
    .sort((a, b) => (order(a) < order(b) ? -1 : 1))
    .map(([, { path, value }]) => nested(path, value));
  return {
    fixed: sorted.length === 0 ? undefined : sorted.reduce((all, each) => ({ ...all, ...membersOf(merge(all, each)) })),
    nodes: typeof nodes === 'number' ? nodes : undefined,
    fixedBy: new Map([...values].map(([name, { source }]) => [name, `${source}${printable(name)}`])),
  };
}

function readWord(word: string): readonly Given[] {
  const equals = word.indexOf('=');
  if (equals < 0) {
    const source = `${printable(word)}: `;
    return leaves([], readFile(word)).map(([path, value]) => ({
      path: fromRoot(path, `${source}${path.join('.')}`),
      value,
      source,
    }));
  }
  const name = word.slice(0, equals);
  const value = valueOf(name, word.slice(equals + 1));
  return leaves(name.split('.'), value).map(([path, leaf]) => ({
    path: fromRoot(path, `--set ${word}`),
    value: leaf,
    source: '--set ',
  }));
}

function readFile(file: string): Json {
  if (!file.endsWith('.json')) {
    throw usageError(`--set ${printable(file)}: "=" is missing; use NAME=VALUE, such as preVote=true, or a FILE.json`);
  }
  let value: Json;
  try {
    value = jsonOf(readFileSync(file, 'utf8').replace(/^\uFEFF/, ''));
  } catch (error) {
    const problem = error instanceof SyntaxError ? 'is not valid JSON' : 'the file cannot be read';
    throw usageError(`--set ${printable(file)}: ${problem} (${printable(reasonOf(error))})`);
  }
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    if ('formatVersion' in value) {
      throw usageError(
        `--set ${printable(file)}: this file is a case; replay runs it, and --set takes single settings`,
      );
    }
    return value;
  }
  throw usageError(
    `${printable(file)} must hold an object, such as { "preVote": true }; found ${printable(shortJson(value))}`,
  );
}

/** Converts a path to one from the root of a plan. `given` is the name of the path in messages. */
function fromRoot(path: readonly string[], given: string): readonly string[] {
  const bad = path.find((name) => name === '' || name === '__proto__');
  if (bad !== undefined) {
    throw usageError(
      `${printable(given)}: ${bad === '' ? 'a name is missing' : `${bad} cannot be a name`}; ` +
        'use NAME=VALUE, such as preVote=true',
    );
  }
  const [first = '', ...rest] = path;
  if (first === 'plan' && rest.length > 0) return fromRoot(rest, given);
  return first === 'settings' || planParts.includes(first) ? path : ['settings', ...path];
}

/** Throws if a value does not fit into a plan. The system checks its own settings later. */
function checkValue({ path, value, source }: Given): void {
  const name = nameOf(path);
  if (path[0] === 'settings') return;
  const exact = planValues.filter((each) => each.path === name);
  const [known] = exact;
  if (known === undefined) {
    if (planValues.some((each) => each.isOpen && name.startsWith(`${each.path}.`))) return;
    const inside = planValues.filter((each) => each.path.startsWith(`${name}.`)).map((each) => each.path);
    const problem =
      inside.length > 0
        ? `has several values: ${inside.join(', ')}`
        : `is not part of a plan; ${suggestion(
            name,
            planValues.map((each) => each.path),
          )}`;
    throw usageError(`${source}${printable(name)} ${problem}`);
  }
  if (exact.some((each) => each.accepts(value))) return;
  // The list is checked later with the complete plan. That error names the wrong field.
  if (name === 'faults' && Array.isArray(value)) return;
  throw usageError(`${source}${name} must be ${known.values}; found ${printable(shortJson(value))}`);
}

function nested(path: readonly string[], value: Json): FixedValues {
  const [first = '', ...rest] = path;
  return { [first]: rest.length === 0 ? value : nested(rest, value) };
}

/** The number of seeds whose plans are drawn to check the values. */
const TRIED_SEEDS = 16;

/** Throws if the system does not know a value, or if values contradict each other. */
export function checkValues(
  system: System,
  profile: Profile,
  swarm: SwarmOptions,
  sources: ReadonlyMap<string, string>,
): void {
  const { fixed, ...others } = swarm;
  if (fixed === undefined) return;
  const seeds = Array.from({ length: TRIED_SEEDS }, (_, seed) => seed);
  const plans = seeds.map((seed) => drawPlan(system, profile, seed, others));
  const settings = new Set(plans.flatMap((plan) => Object.keys(membersOf(plan.settings))));
  const strange = Object.keys(membersOf(fixed['settings'] ?? {})).find(
    (name) => !settings.has(name) && !isOptional(name, fixed, plans[0]?.settings, system),
  );
  if (strange !== undefined) {
    const known = [...settings, ...planValues.map((each) => each.path)];
    throw usageError(
      `${sources.get(strange) ?? `--set ${printable(strange)}`}: ` +
        `${system.name} has no such setting; ${suggestion(strange, known)}`,
    );
  }
  for (const seed of seeds) {
    const drawn = drawFixedPlan(system, profile, seed, { ...others, fixed });
    const problems = drawn.ok ? latencyProblems(system, profile, fixed, drawn.value.settings) : drawn.problems;
    if (problems.length > 0) throw refusal(problems, sources, profile);
  }
}

/**
 * Whether a system accepts a setting that it never draws. Parsed settings do not contain unknown names, so
 * the name must remain after parsing.
 */
function isOptional(name: string, { settings = {} }: FixedValues, drawn: Json = {}, system: System): boolean {
  const value = membersOf(settings)[name];
  if (value === undefined) return false;
  const parsed = system.parseSettings(merge(drawn, { [name]: value }));
  return parsed.ok && typeof parsed.value === 'object' && parsed.value !== null && name in parsed.value;
}

/**
 * Returns a problem if the fixed latency is too long for the settings. Without this check, a campaign would
 * report that a correct system never recovers.
 */
function latencyProblems(system: System, profile: Profile, fixed: FixedValues, settings: Json): readonly Problem[] {
  const latencyUs = numberAt(fixed, ['network', 'latency', 'medianUs']);
  const parsed = system.parseSettings(settings);
  if (latencyUs === undefined || !parsed.ok) return [];
  const reactionUs = { ...system.swarm, ...profile.swarm }.reactionUs(parsed.value);
  if (2 * latencyUs <= reactionUs) return [];
  const problem =
    'is too long for these settings: ' +
    `a round trip must take less than ${reactionUs} µs, the time in which the system reacts to a fault`;
  return [{ path: 'plan.network.latency.medianUs', problem, value: latencyUs }];
}

function refusal(
  problems: readonly Problem[],
  sources: ReadonlyMap<string, string>,
  profile: Profile,
): WhitewaterError {
  const named = problems.map((problem) => ({
    ...problem,
    path: nameOf(problem.path.replace(/^plan\./, '').split('.')),
  }));
  const ofGiven = named.flatMap((problem) => {
    const source = sources.get(problem.path);
    return source === undefined ? [] : [problemText({ ...problem, path: source })];
  });
  if (ofGiven.length > 0) return usageError(ofGiven.map(printable).join('\n'));
  const [first] = named;
  const why = first === undefined ? '' : `: ${printable(problemText(first))}`;
  return usageError(
    `--set: no run of the profile ${profile.name} is possible ` +
      `with ${[...sources.keys()].map(printable).join(', ')}${why}`,
  );
}
