/** Parses a case from JSON, and formats it as readable JSON. */
import type { System } from '../../system-interface/system.ts';
import { inWrittenOrder, isRewritten } from './case-order.ts';
import type { Case } from './case-type.ts';
import { checkCase, type ParsedCase } from './check-case.ts';

/** Parses a value from `JSON.parse`. `systems` are the systems that a case may name. */
export function parseCase(json: unknown, systems: readonly System[]): ParsedCase {
  const parsed = checkCase(json, systems);
  if (!parsed.ok || !isRewritten(parsed.testCase)) return parsed;
  return checkCase(inWrittenOrder(parsed.testCase, parsed.system), systems);
}

/**
 * Formats a case as indented JSON. Equal cases give equal texts, even if their members were created in a
 * different order.
 */
export function formatCase(testCase: Case): string {
  const { formatVersion, programVersion, expect, stopAt, maxEvents, plan, choices } = testCase;
  const { seed, system, mutant, nodes, settings, network, disk, clocks, workload, phases, faults } = plan;
  const ordered = {
    formatVersion,
    programVersion,
    expect,
    stopAt,
    maxEvents,
    plan: {
      seed,
      system,
      mutant,
      nodes,
      settings,
      network,
      disk,
      clocks,
      workload,
      phases,
      faults,
      initial: plan.initial,
    },
    choices,
  };
  return `${pretty(ordered, '')}\n`;
}

const WIDTH = 150;

/** Writes a value on one line if it fits, otherwise one line for each member. */
function pretty(value: unknown, indent: string): string {
  const flat = flatJson(value);
  if (flat.length + indent.length <= WIDTH || typeof value !== 'object' || value === null) return flat;
  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    return `[\n${value.map((element) => inner + pretty(element, inner)).join(',\n')}\n${indent}]`;
  }
  const members = membersOf(value).map(([key, member]) => `${inner}${JSON.stringify(key)}: ${pretty(member, inner)}`);
  return `{\n${members.join(',\n')}\n${indent}}`;
}

function flatJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flatJson).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const members = membersOf(value).map(([key, member]) => `${JSON.stringify(key)}: ${flatJson(member)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** Omits undefined members, as `JSON.stringify` does. */
function membersOf(value: object): readonly (readonly [key: string, member: unknown])[] {
  return Object.entries(value).filter(([, member]) => member !== undefined);
}
