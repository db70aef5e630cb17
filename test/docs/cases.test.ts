// docs/reference/cases.md agrees with the schema of cases, and its examples work.

import { expect, test } from 'vitest';
import { z } from 'zod';
import { at } from '../../src/base/assert.ts';
import { namedValues, readName } from '../../src/kernel/decisions/decisions.ts';
import { faultTypes } from '../../src/kernel/faults/fault-types.ts';
import { parseCase } from '../../src/run/cases/case.ts';
import { caseSchema, LIMITS, planSchema } from '../../src/run/cases/case-schema.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { codeSpansOf, matchesOf, sectionOf, tablesOf, textOf } from './markdown.ts';

const page = textOf('docs/reference/cases.md');
const example = JSON.parse(at(matchesOf(page, /```json\n([^]*?)```/g), 0)) as Case;

function rowsOf(heading: string, table = 0): readonly (readonly string[])[] {
  return at(tablesOf(sectionOf(page, heading)), table);
}

/** The names in a cell. Optional ones end with `?`. */
function namesOf(cell = ''): readonly string[] {
  return matchesOf(cell, /(`.*?`\??)/g).map((name) => name.replaceAll('`', ''));
}

/** The paths of all members of an object and of the objects in it. Optional ones end with `?`. */
function pathsOf(shape: z.core.$ZodShape, prefix = ''): readonly string[] {
  return Object.entries(shape).flatMap(([name, schema]) => {
    const inner = schema instanceof z.ZodExactOptional ? schema.unwrap() : schema;
    const members = inner instanceof z.ZodObject ? pathsOf(inner.shape, `${prefix}${name}.`) : [];
    return [`${prefix}${name}${inner === schema ? '' : '?'}`, ...members];
  });
}

function parsed(testCase: unknown): Case {
  const result = parseCase(testCase, [raftSystem]);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.testCase;
}

test('the example has the result that it expects', () => {
  const { digest, violations } = run(parsed(example), raftSystem);
  expect({ digest, checker: violations[0]?.checker, signature: violations[0]?.signature }).toEqual(example.expect);
});

test('each member of a case is described, either here or among the values of --set', () => {
  const settings = at(tablesOf(sectionOf(textOf('docs/reference/settings.md'), 'Parts of the plan')), 0);
  const settable = settings.flatMap(([cell = '']) => codeSpansOf(cell)).map((path) => `plan.${path}`);
  const isSettable = (path: string): boolean =>
    path.split('.').length > 2 && settable.some((other) => `${other}.`.startsWith(`${path.replace('?', '')}.`));
  const listed = rowsOf('Members').flatMap(([cell]) => namesOf(cell));
  expect(new Set(listed)).toEqual(new Set(pathsOf(caseSchema.shape).filter((path) => !isSettable(path))));
});

test('each type of fault is listed with its members', () => {
  expect(rowsOf('Faults', 1).map(([type, members]) => [...namesOf(type), ...namesOf(members)])).toEqual(
    Object.entries(faultTypes).map(([type, { fields }]) => [type, ...pathsOf({ ...fields })]),
  );
});

test('the members that all faults share are listed', () => {
  // The fault `heal` has no members of its own.
  const schemas = planSchema.shape.faults.out.unwrap().element.options;
  const heal = at(schemas, Object.keys(faultTypes).indexOf('heal'));
  expect([...rowsOf('Faults').flatMap(([cell]) => namesOf(cell)), 'type']).toEqual(pathsOf(heal.shape));
});

test('the examples of faults are valid', () => {
  const faults = matchesOf(sectionOf(page, 'Faults'), /^ {4}(\{.*)$/gm).map((line): unknown => JSON.parse(line));
  expect(parsed({ ...example, plan: { ...example.plan, faults } }).plan.faults).toHaveLength(2);
});

test('each kind of decision has one example', () => {
  const names = rowsOf('Decisions').flatMap(([cell]) => namesOf(cell));
  const positions = names.map((name) => namedValues.findIndex((named) => named === readName(name)?.named));
  expect(positions.sort((a, b) => a - b)).toEqual([...namedValues.keys()]);
});

test('the limits are those of the schema', () => {
  // `initialMembers` limits the plans that are drawn, and not the cases that are read.
  const limits = Object.entries(LIMITS).filter(([name]) => name !== 'initialMembers');
  expect(rowsOf('Limits').map(([, most]) => most)).toEqual(limits.map(([, most]) => most.toLocaleString('en')));
});
