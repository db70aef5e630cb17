// The command with which the examples correct a copy of their library.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { folder } from '../support/folder.ts';
import { build, has } from '../support/tools.ts';

const ORIGINAL = 'one\ntwo\nthree\nfour\nfive\n';
const EDIT = `edit a.txt ${createHash('sha256').update(ORIGINAL).digest('hex')}`;

describe.runIf(has('go'))('apply-edits', () => {
  let program: string;
  beforeAll(() => {
    program = join(folder(), 'apply-edits');
    const cwd = join(import.meta.dirname, '../../sdk/go');
    build('go', ['build', '-buildvcs=false', '-o', program, './cmd/apply-edits'], { cwd });
  });

  function applied(lines: readonly string[], original = ORIGINAL) {
    const [library, edits] = [folder(), join(folder(), 'patched.edits')];
    writeFileSync(join(library, 'a.txt'), original);
    writeFileSync(edits, `${lines.join('\n')}\n`);
    const { status, stderr } = spawnSync(program, [edits, library], { encoding: 'utf8' });
    const files = readdirSync(library).map((name) => [name, readFileSync(join(library, name), 'utf8')] as const);
    return { status, stderr, files: Object.fromEntries(files) };
  }

  test('inserts, replaces and deletes lines by their original numbers, and creates files', () => {
    const edits = ['after 0', '+zero', '# a comment', 'replace 2 3', '+\t2', '+', 'replace 5', 'after 5', '+# six'];
    expect(applied([EDIT, ...edits, '', 'create b.txt', '+new'])).toEqual({
      status: 0,
      stderr: '',
      files: { 'a.txt': 'zero\none\n\t2\n\nfour\n# six\n', 'b.txt': 'new\n' },
    });
  });

  test('refuses a file with another checksum, and changes nothing', () => {
    const { status, stderr, files } = applied(['create b.txt', '+new', EDIT, 'replace 1'], 'other\n');
    expect({ status, files }).toEqual({ status: 1, files: { 'a.txt': 'other\n' } });
    expect(stderr).toContain('patched.edits:3: a.txt is not the file that these edits were written for');
  });

  test.each([
    [[EDIT, 'after 6'], ':2: line numbers must ascend, and be within the 5 lines of a.txt'],
    [[EDIT, 'after 3', 'replace 3'], ':3: line numbers must ascend'],
    [[EDIT, 'replace 3 2'], ':2: line numbers must ascend'],
    [[EDIT, 'replace two'], ':2: line numbers must ascend'],
    [[EDIT, '+where?'], ':2: expected "after LINE" or "replace FIRST [LAST]"'],
    [['after 1'], ':1: expected "edit PATH SHA256" or "create PATH"'],
    [[EDIT, EDIT], ':2: a.txt is named twice'],
    [['create a.txt'], ':1: a.txt exists already'],
    [['create ../b.txt'], ':1: ../b.txt is outside the folder'],
  ])('refuses wrong edits (%#)', (lines, message) => {
    const { status, stderr, files } = applied(lines);
    expect({ status, files }).toEqual({ status: 1, files: { 'a.txt': ORIGINAL } });
    expect(stderr).toContain(message);
  });
});
