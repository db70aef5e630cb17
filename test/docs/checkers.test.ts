// docs/reference/checkers.md lists each checker of the built-in systems with its class, clauses, source and a mutant.

import { describe, expect, test } from 'vitest';
import { at, present } from '../../src/base/assert.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { maelstromCheckers } from '../../src/systems/maelstrom/checks/inspect.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';
import { registerSystem } from '../../src/systems/register/system.ts';
import { codeSpansOf, matchesOf, sectionOf, tablesOf, textOf } from './markdown.ts';
import { readRepository } from './references.ts';

interface Entry {
  readonly name: string;
  readonly class: string | undefined;
  readonly source: string;
  readonly mutant: string | undefined;
  readonly clauses: readonly string[];
}

const page = textOf('docs/reference/checkers.md');
const { paths } = readRepository();

/** The checkers from one heading of the page up to another one, or to its end. */
function entriesOf(from: string, to?: string): readonly Entry[] {
  const part = page.slice(page.indexOf(`\n## ${from}\n`), to === undefined ? undefined : page.indexOf(`\n## ${to}\n`));
  return matchesOf(part, /^### (.*)$/gm).map((name) => {
    const text = sectionOf(part, name);
    const [, severity, source = '', mutant] =
      /^Class: `(\w+)`\. Source: (.*?)\.(?: Finds: `(.*)`\.)?$/m.exec(text) ?? [];
    return { name, class: severity, source, mutant, clauses: matchesOf(text, /^- (`.*?`): /gm).flatMap(codeSpansOf) };
  });
}

function sourcesIn(folder: string): readonly string[] {
  return [...paths].filter((path) => path.startsWith(folder) && path.endsWith('.ts')).map(textOf);
}

/** The strings in kebab-case. In the file of a checker, these are its name and its clauses. */
function kebabStringsOf(code: string): ReadonlySet<string> {
  return new Set(matchesOf(code, /'([a-z]+(?:-[a-z]+)+)'/g));
}

function classesOf(checkers: readonly Pick<Entry, 'name' | 'class'>[]): object {
  return Object.fromEntries(checkers.map((checker) => [checker.name, checker.class]));
}

/** The mutants that a checker was the first to report, according to the published table. */
function mutantsFoundBy(checker: string): readonly string[] {
  const rows = at(tablesOf(sectionOf(textOf('docs/evidence/mutants.md'), 'Checkers')), 0);
  return matchesOf(rows.find(([name]) => name === `\`${checker}\``)?.[2] ?? '', /([\w-]+) \(\d+\)/g);
}

describe('the checkers of replicated logs', () => {
  const entries = entriesOf('Replicated logs', 'Every system');
  const sources = sourcesIn('src/facts/checkers/');

  test('are all listed with their classes', () => {
    expect(classesOf(entries)).toEqual(classesOf(raftSystem.checkers ?? []));
  });

  test.each(entries)('$name has the listed clauses and sources, and finds $mutant', (entry) => {
    const code = sources.find((text) => text.includes(`name = '${entry.name}'`)) ?? '';
    expect(new Set(entry.clauses)).toEqual(new Set([...kebabStringsOf(code)].filter((text) => text !== entry.name)));
    for (const source of entry.source.split('; ')) expect(code).toContain(source);
    expect(mutantsFoundBy(entry.name)).toContain(entry.mutant);
  });
});

test('the checker of exceptions has the listed clauses, and finds its mutant', () => {
  const entry = at(entriesOf('Every system', 'Maelstrom nodes'), 0);
  const code = sourcesIn('src/run/').join('\n');
  expect(code).toMatch(new RegExp(`checker: '${entry.name}',\\s+class: '${entry.class ?? ''}'`));
  expect(new Set(entry.clauses)).toEqual(new Set(matchesOf(code, /'(\w+-threw)'/g)));
  expect(mutantsFoundBy(entry.name)).toContain(entry.mutant);
});

test('the checkers of Maelstrom nodes are all listed with their classes and clauses', () => {
  const entries = entriesOf('Maelstrom nodes', 'The register');
  const code = sourcesIn('src/systems/maelstrom/').join('\n');
  const clauses = matchesOf(code, /clause:((?:[\s|]+'[\w-]+')+)/g).flatMap((text) => matchesOf(text, /'(.*?)'/g));
  expect(classesOf(entries)).toEqual(classesOf(maelstromCheckers));
  expect(new Set(entries.flatMap((entry) => entry.clauses))).toEqual(new Set(clauses));
});

describe('the checkers of the register', () => {
  const entries = entriesOf('The register');
  const code = sourcesIn('src/systems/register/').join('\n');

  test('are all listed with their classes, sources and clauses', () => {
    const checkers = [...code.matchAll(/name: '(.*?)',\s+class: '(\w+)',\s+source: '(.*?)'/g)];
    expect(entries.map((entry) => [entry.name, entry.class, entry.source])).toEqual(
      checkers.map((match) => match.slice(1)),
    );
    expect(entries.flatMap(({ clauses }) => clauses)).toEqual(matchesOf(code, /clause: '(.*?)'/g));
  });

  test.each(entries.filter(({ mutant }) => mutant !== undefined))('$name finds $mutant', ({ name, mutant }) => {
    const options = { mutant: present(mutant, 'the entry has a mutant') };
    const isFound = (seed: number): boolean =>
      run(
        drawCase(registerSystem, at(registerSystem.profiles, 0), seed, 'end', options),
        registerSystem,
      ).violations.some(({ checker }) => checker === name);
    expect(Array.from({ length: 200 }, (_, seed) => seed).some(isFound)).toBe(true);
  });
});
