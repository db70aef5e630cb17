// Figures that a page copies from the table of mutants, from another page or from the code agree with their origin.

import { expect, test } from 'vitest';
import { at, present } from '../../src/base/assert.ts';
import { LIMITS } from '../../src/run/cases/case-schema.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { matchesOf, tablesOf, textOf } from './markdown.ts';

const EVIDENCE = 'docs/evidence/evidence.md';
const table = textOf('docs/evidence/mutants.md');
const mutants = new Map(
  tablesOf(table)
    .flat()
    .filter((cells) => cells.length === 10)
    .map((cells) => [at(cells, 0).split('`')[1], { median: numberOf(at(cells, 4)), max: numberOf(at(cells, 5)) }]),
);
const medians = [...mutants.values()].map(({ median }) => median).sort((a, b) => a - b);
const half = at(medians, Math.floor(medians.length / 2));
const hardest = present(mutants.get('single-no-term-commit'), 'the table has the membership bug');
const found = figureIn(table, /(\d+) of \d+ mutants found in every trial/g);
const controls = raftSystem.controls ?? [];
const checkers = raftSystem.checkers?.length;
const { goals } = run(drawCase(raftSystem, at(raftSystem.profiles, 0), 0, 'end', {}), raftSystem);
const otherProfiles = raftSystem.profiles.filter(
  ({ name }) => name !== 'default' && !controls.some(({ id }) => id === name),
);

/** The first number of a cell, without its commas. */
function numberOf(text: string): number {
  return Number.parseInt(text.replaceAll(',', ''), 10);
}

/** The number in the only place that matches. Line breaks count as spaces. */
function figureIn(text: string, pattern: RegExp): number {
  const matches = matchesOf(text.replaceAll(/\s+/g, ' '), pattern);
  if (matches.length !== 1) throw new Error(`${String(pattern)} matches ${matches.length} times instead of once`);
  return numberOf(at(matches, 0));
}

function inEvidence(pattern: RegExp): number {
  return figureIn(textOf(EVIDENCE), pattern);
}

test('the table of mutants has a row for each mutant, and all of them are found', () => {
  expect(new Set(mutants.keys())).toEqual(new Set(raftSystem.mutants.map(({ id }) => id)));
  expect(found).toBe(mutants.size);
});

test.each([
  ['README.md', /All (\d+) known Raft bugs/g, found],
  ['README.md', /half of them within (\d+) seeds/g, half],
  ['README.md', /checks (\d+) invariants/g, checkers],
  ['README.md', /([\d,]+) seeds show no violation/g, inEvidence(/([\d,]+) seeds show no violation/g)],
  [EVIDENCE, /All (\d+) are found in every trial/g, found],
  [EVIDENCE, /Half of them take at most (\d+) seeds/g, half],
  [EVIDENCE, /and (\d+) take at most 100/g, medians.filter((median) => median <= 100).length],
  [EVIDENCE, /Here it takes (\d+) seeds/g, hardest.median],
  [EVIDENCE, /the longest took (\d+)/g, hardest.max],
  [EVIDENCE, /of the (\d+) bugs/g, found],
  [EVIDENCE, /has (\d+) controls/g, controls.length],
  [EVIDENCE, /each of the (\d+) other profiles/g, otherProfiles.length],
  [EVIDENCE, /each of (\d+) goals/g, Object.keys(goals).length],
  ['docs/reference/checkers.md', /all (\d+) \[checkers/g, checkers],
  ['docs/evidence/limits.md', /starts with at most (\d+) nodes/g, LIMITS.initialMembers],
  ['docs/evidence/limits.md', /A case can have (\d+) nodes/g, LIMITS.nodes],
  // The services of Maelstrom take one node of the case.
  ['docs/evidence/limits.md', /at most (\d+) nodes for Maelstrom/g, LIMITS.nodes - 1],
  ['docs/guides/maelstrom.md', /number of nodes, at most (\d+)/g, LIMITS.nodes - 1],
  ['docs/guides/testing.md', /number of nodes, 1 to (\d+)/g, LIMITS.initialMembers],
])('in %s, the figure of %s is %i', (page, pattern, expected) => {
  expect(figureIn(textOf(page), pattern)).toBe(expected);
});

test('a sentence that was reworded or repeated fails instead of escaping the check', () => {
  expect(() => figureIn('ninety bugs', /(\d+) bugs/g)).toThrow('matches 0 times');
  expect(() => figureIn('90 bugs, or 91\nbugs', /(\d+) bugs/g)).toThrow('matches 2 times');
});
