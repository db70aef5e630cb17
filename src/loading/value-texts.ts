/**
 * Converts fixed values to text such as `preVote=true` or `network.lossPpm=0`, and back.
 */
import type { Json } from '../kernel/plan-parts.ts';
import type { FixedValues } from '../system-interface/system.ts';

/** The parts of a plan that can contain fixed values. Any other first name is a setting of the system. */
export const planParts: readonly string[] = ['nodes', 'network', 'disk', 'clocks', 'workload', 'faults', 'phases'];

/** Returns settings of the system first, then the others. Each group is sorted by name. */
export function valueTexts(fixed: FixedValues | undefined): readonly string[] {
  return leaves([], fixed ?? {}).map(([path, value]) => `${nameOf(path)}=${textOf(nameOf(path), value)}`);
}

/** Returns the command-line options that fix these values. */
export function valueWords(fixed: FixedValues | undefined): readonly string[] {
  return valueTexts(fixed).flatMap((text) => ['--set', text]);
}

function textOf(name: string, value: Json): string {
  return typeof value === 'string' && valueOf(name, value) === value ? value : JSON.stringify(value);
}

const UNITS: { readonly [ending: string]: { readonly [unit: string]: number } } = {
  Us: { us: 1, ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 },
  Ppm: { 'ppm': 1, '%': 10_000 },
};

/**
 * Reads a value as JSON, or as text if it is not valid JSON. A duration can have a unit (`100ms`), and so can
 * a probability (`5%`).
 */
export function valueOf(name: string, text: string): Json {
  const [, amount = '', unit = ''] = /^([+-]?\d[\d_]*(?:\.\d+)?)([a-z]+|%)$/.exec(text) ?? [];
  const factor = UNITS[/(?:Us|Ppm)$/.exec(name)?.[0] ?? '']?.[unit];
  if (factor !== undefined) return Number((Number(amount.replaceAll('_', '')) * factor).toFixed(6));
  try {
    return jsonOf(/^[+-]?\d[\d_]*$/.test(text) ? text.replaceAll(/[+_]/g, '') : text);
  } catch {
    return text;
  }
}

export function jsonOf(text: string): Json {
  return asJson(JSON.parse(text));
}

function asJson(value: unknown): Json {
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    return value;
  }
  if (Array.isArray(value)) return value.map(asJson);
  return typeof value !== 'object'
    ? null
    : Object.fromEntries(Object.entries(value).map(([name, member]) => [name, asJson(member)]));
}

/** Returns the single values inside a value. Objects can be nested, or have names that contain dots. */
export function leaves(
  path: readonly string[],
  value: Json,
): readonly (readonly [path: readonly string[], value: Json])[] {
  const members = typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
  if (members.length === 0) return path.length === 0 ? [] : [[path, value]];
  return members.flatMap(([name, member]) => leaves([...path, ...name.split('.')], member));
}

/**
 * Returns the name of a value on the command line. The prefix `settings` is omitted, unless the name would
 * then be a part of the plan.
 */
export function nameOf([first = '', ...rest]: readonly string[]): string {
  return (first === 'settings' && !planParts.includes(rest[0] ?? '') ? rest : [first, ...rest]).join('.');
}

export function membersOf(value: Json): FixedValues {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value))
    : {};
}
