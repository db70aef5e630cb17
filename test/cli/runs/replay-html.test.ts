// `replay --html FILE`: the page of a run, and the files that it refuses before anything runs.

import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatCase } from '../../../src/run/cases/case.ts';
import { failingSeed } from '../../support/failing-cases.ts';
import { raftSeed } from '../../support/recorded.ts';
import { folder, whitewater } from '../program.ts';

describe('replay --html', () => {
  test('writes a page that contains the case and the digest, and refers to nothing outside', async () => {
    const file = join(folder(), 'run.html');
    const { code, stdout } = await whitewater('replay', '--seed', '4', '--html', file);
    expect(code).toBe(0);
    expect(stdout).toContain(file);
    const [, digest = ''] = /digest ([\da-f]{16})/.exec(stdout) ?? [];
    const page = readFileSync(file, 'utf8');
    expect(page).toContain(`"digest":"${digest}"`);
    const markup = page.replaceAll(/<(script|style)\b[^>]*>.*?<\/\1>/gs, '<$1></$1>');
    expect(markup).not.toMatch(/\b(src|href)=/);
    expect(markup).toContain("default-src 'none'");
  });

  test('overwrites a file only with --force; --json has the page, the verdict and the exit code', async () => {
    const file = join(folder(), 'run.html');
    writeFileSync(file, 'mine');
    const run = [
      'replay',
      '--seed',
      String(failingSeed({ mutant: 'no-uptodate' })),
      '--break',
      'no-uptodate',
      '--html',
      file,
      '--json',
    ];
    const refused = await whitewater(...run);
    expect(refused).toMatchObject({ code: 2, stdout: '' });
    expect(refused.stderr).toContain(
      `--html ${file}: this file already exists. Choose another one, or use --force to overwrite it.`,
    );
    expect(readFileSync(file, 'utf8')).toBe('mine');
    const { code, replay } = await whitewater(...run, '--force');
    expect(code).toBe(1);
    expect(replay).toMatchObject({ page: file, verdict: 'violated' });
    expect(statSync(file).size).toBeGreaterThan(100_000);
  });

  test("writes a recording and the code if the system is the user's own", async () => {
    const file = join(folder(), 'run.html');
    const { code, replay } = await whitewater(
      'replay',
      '--seed',
      '1',
      '--system',
      'dist/examples/counter.js',
      '--html',
      file,
      '--json',
    );
    expect({ code, page: replay.page }).toEqual({ code: 0, page: file });
    expect(readFileSync(file, 'utf8')).toMatch(/"case":null,"recording":"H4sI[\w+/=]{1000,}","code":"[^"]/);
  });

  test.each([
    [
      'a folder',
      (path: string) => {
        mkdirSync(join(path, 'x'));
        return [join(path, 'x'), 'this is a folder'] as const;
      },
    ],
    ['a file in a missing folder', (path: string) => [join(path, 'a', 'run.html'), 'does not exist'] as const],
  ])('refuses %s', async (_, make) => {
    const [file, problem] = make(folder());
    const { code, stderr } = await whitewater('replay', '--seed', '4', '--html', file, '--force');
    expect(code).toBe(2);
    expect(stderr).toContain(problem);
  });

  test('never overwrites the case itself', async () => {
    const file = join(folder(), 'case.json');
    writeFileSync(file, formatCase(raftSeed('default', 4)));
    const { code, stderr } = await whitewater('replay', file, '--html', file, '--force');
    expect({ code, there: existsSync(file) }).toEqual({ code: 2, there: true });
    expect(stderr).toContain('this is the file of the case');
  });

  test('needs a single case, not a folder', async () => {
    const { code, stderr } = await whitewater('replay', folder(), '--html', 'x.html');
    expect(code).toBe(2);
    expect(stderr).toContain('--html');
  });
});
