// `replay`: one case again, exactly; a folder of them as a regression corpus; and what is no case is refused.

import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { printable } from '../../../src/base/printable.ts';
import { edited } from '../../support/edited.ts';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { savedSignature as signature, savedText as text } from '../../support/saved-case.ts';
import { folder, whitewater } from '../program.ts';

function saved(changes: Readonly<Record<string, unknown>> = {}): string {
  const json = edited(text, changes);
  const file = join(folder(), 'case.json');
  writeFileSync(file, JSON.stringify(json));
  return file;
}

describe('replay', () => {
  test('of a case is the same run again, and says so', async () => {
    const { code, stdout, stderr } = await whitewater('replay', saved());
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
    expect(stdout).toMatch(/^VIOLATED {2}raft, broken by no-uptodate: /);
    expect(words(stdout)).toContain(`This run is identical to the recorded one: it shows ${signature}.`);
  });

  test('--break none runs the correct Raft on it', async () => {
    const { code, replay } = await whitewater('replay', saved(), '--break', 'none', '--json');
    expect(code).toBe(0);
    expect(replay).toMatchObject({ verdict: 'passed', violation: null, mutant: null, expectation: null });
  });

  test('--trace tells what happened, and ends with the violation and its source', async () => {
    const { code, stdout } = await whitewater('replay', saved(), '--trace');
    expect(code).toBe(1);
    expect(stdout).toMatch(/ms +#\d+ +node \d/);
    expect(stdout).toMatch(/VIOLATION of [\w-]+ \(\w+\) at event #\d+[^]*see Raft/);
  });

  test('--at prints the nodes as an event left them, or the one that is asked for', async () => {
    const { stdout } = await whitewater('replay', saved(), '--at', '50');
    expect(stdout).toMatch(/^node 1 after event \d+\n {2}/);
    const { replay } = await whitewater('replay', saved(), '--at', '50', '--node', '2', '--json');
    expect(replay.states).toMatchObject([{ node: 2 }]);
    const { code, stderr } = await whitewater('replay', saved(), '--at', '1000000');
    expect(code).toBe(2);
    expect(stderr).toMatch(/--at 1000000: the run has only \d+ events/);
  });

  test('of a case of another version says so, and whether the expected violation still shows', async () => {
    const older = saved({ programVersion: '0.0.1' });
    expect((await whitewater('replay', older)).stdout).toMatch(/The case was recorded by version 0\.0\.1; this is \d/);
    const gone = saved({ 'programVersion': '0.0.1', 'plan.mutant': undefined });
    const { code, stdout } = await whitewater('replay', gone);
    expect(code).toBe(0);
    expect(words(stdout)).toContain(
      `The expected violation ${signature} was not found. The program has changed since then.`,
    );
  });

  test('of a case without a violation says whether it is the recorded run, alone and in a folder', async () => {
    const passing = (digest: string): string =>
      JSON.stringify(edited(text, { 'plan.mutant': undefined, 'expect': { digest, checker: null, signature: null } }));
    const corpus = folder();
    const file = join(corpus, 'a-good.json');
    writeFileSync(file, passing('0123456789abcdef'));
    const other = await whitewater('replay', file);
    expect(other.code).toBe(0);
    expect(words(other.stdout)).toContain(
      'The run passes as expected, but it is not identical to the recorded run. The case was edited',
    );
    const { digest } = (await whitewater('replay', file, '--json')).replay;
    writeFileSync(file, passing(digest));
    expect(words((await whitewater('replay', file)).stdout)).toContain(
      'This run is identical to the recorded one: it passes.',
    );
    writeFileSync(
      join(corpus, 'b-bad.json'),
      JSON.stringify(edited(passing(digest), { 'plan.mutant': 'no-uptodate' })),
    );
    const bad = await whitewater('replay', join(corpus, 'b-bad.json'));
    expect(bad.code).toBe(1);
    expect(words(bad.stdout)).toContain('The run does not pass, but the recorded run did. The case was edited');
    expect((await whitewater('replay', corpus, '--json')).corpus).toMatchObject({
      asExpected: 1,
      different: 1,
      cases: [
        { verdict: 'passed', found: null, expected: null, asExpected: true, sameDigest: true },
        { verdict: 'violated', found: signature, expected: null, asExpected: false, sameDigest: false },
      ],
    });
  });

  test('of a folder runs every case in it, and each must do what it expects', async () => {
    const corpus = folder();
    writeFileSync(join(corpus, 'a-bug.json'), text);
    const fixed = edited(text, { 'plan.mutant': undefined, 'expect': undefined });
    writeFileSync(join(corpus, 'b-fixed.json'), JSON.stringify(fixed));
    const good = await whitewater('replay', corpus, '--json');
    expect(good.code).toBe(0);
    expect(good.corpus).toMatchObject({
      asExpected: 2,
      different: 0,
      cases: [
        { verdict: 'violated', found: signature, expected: signature, asExpected: true, sameDigest: true },
        { verdict: 'passed', found: null, expected: null, asExpected: true, sameDigest: null },
      ],
    });
    writeFileSync(join(corpus, 'c-gone.json'), JSON.stringify(edited(text, { 'plan.mutant': undefined })));
    const bad = await whitewater('replay', corpus);
    expect(bad.code).toBe(1);
    expect(bad.stdout).toMatch(
      joinedPattern(
        /DIFFERS +\S*c-gone\.json[^]*3 cases, 1 with an unexpected /,
        /result\n +node dist\/cli\/main\.js replay \S*c-gone\.json/,
      ),
    );
  });
});

test('a case may begin with a byte order mark', async () => {
  const file = join(folder(), 'case.json');
  writeFileSync(file, `\uFEFF${text}`);
  expect((await whitewater('replay', file, '--json')).replay.expectation).toMatchObject({
    shown: true,
    sameDigest: true,
  });
});

test('a case whose members were sorted by another program is the same run', async () => {
  const file = join(folder(), 'sorted.json');
  writeFileSync(file, JSON.stringify(sorted(JSON.parse(text))));
  const { stdout } = await whitewater('replay', file);
  expect(words(stdout)).toContain(`This run is identical to the recorded one: it shows ${signature}.`);
});

test('text from a case is printed without control characters', async () => {
  const file = join(folder(), 'line\n::error::break.json');
  writeFileSync(
    file,
    JSON.stringify(edited(text, { 'plan.mutant': '\u001b[2J\n::error::mutant', 'plan.\n::error::key': 1 })),
  );
  for (const command of ['replay', 'shrink', 'explain', 'bisect']) {
    const { code, stderr } = await whitewater(command, file);
    expect(code).toBe(2);
    expect(stderr).toContain('line\\n::error::break.json: ');
    expect(stderr.split('\n').map(printable).join('\n')).toBe(stderr);
    expect(stderr).not.toMatch(/^::error::/m);
  }
});

describe('what is no case is refused: exit 2, one message, nothing on standard output', () => {
  const mistakes: readonly [what: string, make: () => string, message: RegExp][] = [
    ['no file', () => join(folder(), 'none.json'), /none\.json: there is no such file or folder/],
    ['an incomplete file', () => written('{ "formatVersion": 1,'), /case\.json: is not JSON: the text ends too early/],
    ['no JSON', () => written('// a script'), /case\.json: is not JSON: Unexpected token/],
    [
      'a binary file',
      () => written('\u007fELF\u0002\u0000\u0000'),
      /case\.json: is not JSON: the file contains binary data/,
    ],
    ['an empty file', () => written(''), /case\.json: is not JSON: the file is empty/],
    [
      'another version',
      () => saved({ formatVersion: 9 }),
      /case\.json: formatVersion must be 1, the only version that this program can read; found 9/,
    ],
    [
      'an unknown node',
      () => saved({ 'plan.faults': [{ at: 1, type: 'crash', node: 77 }] }),
      /case\.json: plan\.faults\[0\]\.node names node 77, but this case has the nodes .*; found 77/,
    ],
    [
      'a negative time',
      () => saved({ 'plan.faults': [{ at: -1, type: 'heal' }] }),
      /case\.json: plan\.faults\[0\]\.at must be at least 0; found -1/,
    ],
    [
      'a million nodes',
      () => saved({ 'plan.nodes': Array.from({ length: 1e6 }, (_, i) => i) }),
      /case\.json: plan\.nodes must have at most 31 elements, but has 1000000; found a list of 1000000 elements/,
    ],
    [
      'a journal that no node could have written',
      () => saved({ 'plan.initial': { 1: [{ type: 'append', index: 2, entry: { term: 1, command: null } }] } }),
      /case\.json: plan\.initial\["1"\]\[0\]\.index must be 1, because the log is empty; found 2/,
    ],
    [
      'a system of the user’s own',
      () => saved({ 'plan.system': 'counter' }),
      joinedPattern(
        /plan\.system names an unknown system.*found "counter"\n.*add /,
        /--system with a file \(FILE\.js, FILE\.so\) or a program/,
      ),
    ],
    [
      'an unknown mutant',
      () => saved({ 'plan.mutant': 'no-up-to-date' }),
      /plan\.mutant names an unknown mutant of raft: did you mean no-uptodate\?; found "no-up-to-date"/,
    ],
    [
      'many problems',
      () => saved({ 'plan.faults': Array.from({ length: 9 }, () => ({ at: -1, type: 'heal' })) }),
      /and 4 more problems/,
    ],
    [
      'a file of more bytes than a case has',
      () => {
        const file = written('{');
        truncateSync(file, 65 * 1024 * 1024);
        return file;
      },
      /case\.json: is too large for a case: it has 68157440 bytes, and the limit is 67108864/,
    ],
    ['a folder without cases', () => folder(), /contains no cases/],
  ];

  test.each(mistakes)('%s', async (_what, make, message) => {
    const { code, stdout, stderr } = await whitewater('replay', make(), '--json');
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n {4}at /);
  });

  test('a log of a billion entries is refused before it takes memory', async () => {
    const file = saved({ 'plan.initial': { 1: Array.from({ length: 150_000 }, () => 0) } });
    const { code, stderr } = await whitewater('replay', file);
    expect(code).toBe(2);
    expect(stderr).toMatch(/plan\.initial must have at most 100000 records in all, but has 150000 or more/);
  });
});

function written(content: string): string {
  const file = join(folder(), 'case.json');
  writeFileSync(file, content);
  return file;
}

/** Wherever the lines break. */
function words(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}

/** The same JSON with the members of each object in alphabetical order, as `jq -S` writes it. */
function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(sorted);
  return Object.fromEntries(
    Object.entries(value)
      .sort(([one], [other]) => (one < other ? -1 : 1))
      .map(([name, member]) => [name, sorted(member)]),
  );
}
