// `report` and `campaign --html`: the pages that they make, and how they refuse bad input. report.long.test.ts has the
// slower tests.

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copyOf, foundIn, pagesOf, recordIn } from '../found-campaign.ts';
import { caseNames, folder, timeless, whitewater } from '../program.ts';

describe('campaign --html', () => {
  test('leaves a record with the document of --json and the settings', async () => {
    const {
      path,
      ended: { campaign },
    } = await foundIn();
    const { summary, figures, settings } = recordIn(path);
    expect(timeless(summary)).toEqual(timeless(campaign));
    expect(settings).toMatchObject({ seeds: 3, from: 0, stopAt: 'rule' });
    expect(figures.runs).toBe(3);
    expect(figures.distributions.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['events', 'elections won', 'time without a leader']),
    );
    expect(figures.situations.at(-1)).toEqual([3, campaign.coverage?.states]);
  });

  test('makes the pages of the campaign and of its cases', async () => {
    const {
      path,
      ended: {
        campaign: {
          violations: [found],
        },
      },
    } = await foundIn();
    const page = readFileSync(join(path, 'index.html'), 'utf8');
    expect(page).toContain(`<h3>${found?.message ?? 'nothing'}</h3>`);
    for (const name of caseNames(path)) {
      expect(page).toContain(`href="./${name}"`);
      expect(existsSync(join(path, name.replace(/json$/, 'run.html')))).toBe(true);
    }
  });

  test('refuses to overwrite pages before it runs anything', async () => {
    const { path } = await foundIn();
    const again = await whitewater('campaign', '--seeds', '3', '--html', '--out', path);
    expect(again.code).toBe(2);
    expect(again.stderr).toMatch(/index\.html.*--force/);
  });

  test('refuses a folder with a JSON file that is not a case before it runs anything', async () => {
    const out = folder();
    writeFileSync(join(out, 'other.json'), '{}');
    const { code, stderr } = await whitewater('campaign', '--seeds', '2', '--out', out, '--html');
    expect(code).toBe(2);
    expect(stderr).toMatch(/other\.json: formatVersion is missing/);
    expect(existsSync(join(out, 'campaign.json'))).toBe(false);
  });
});

describe('report', () => {
  test('overwrites pages only with --force, and names the pages', async () => {
    const path = await copyOf();
    writeFileSync(join(path, 'index.html'), 'mine');
    const refused = await whitewater('report', path);
    expect(refused.code).toBe(2);
    expect(refused.stderr).toMatch(/index\.html.*--force/);
    expect(readFileSync(join(path, 'index.html'), 'utf8')).toBe('mine');
    const { code, stdout, stderr } = await whitewater('report', path, '--force', '--json');
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(pagesOf(stdout)).toEqual(
      readdirSync(path)
        .filter((name) => name.endsWith('.html'))
        .map((name) => join(path, name)),
    );
    expect(readFileSync(join(path, 'index.html'), 'utf8')).toContain('<!doctype html>');
  });

  test('names every JSON file that is not a case, and makes no page', async () => {
    const path = folder();
    writeFileSync(join(path, 'one.json'), '{');
    writeFileSync(join(path, 'two.json'), '{}');
    const { code, stderr } = await whitewater('report', path);
    expect(code).toBe(2);
    expect(stderr).toMatch(/one\.json: /);
    expect(stderr).toMatch(/two\.json: /);
    expect(existsSync(join(path, 'index.html'))).toBe(false);
  });

  test('refuses a newer record, a damaged record, an empty folder, a file and a missing folder', async () => {
    const [newer, damaged, empty] = [await copyOf(), await copyOf(), folder()];
    writeFileSync(join(newer, 'campaign.json'), JSON.stringify({ ...recordIn(newer), formatVersion: 9 }));
    writeFileSync(
      join(damaged, 'campaign.json'),
      JSON.stringify({ ...recordIn(damaged), summary: { ...recordIn(damaged).summary, seeds: 'many' } }),
    );
    const refusals: readonly (readonly [string, RegExp])[] = [
      [newer, /later version.*format 9/],
      [damaged, /campaign\.json: summary\.seeds .*"many"/],
      [empty, /nothing to report/],
      [join(newer, caseNames(newer)[0] ?? ''), /is a file.*replay/s],
      [join(empty, 'none'), /there is no such file or folder/],
    ];
    for (const [path, message] of refusals) {
      const { code, stderr, stdout } = await whitewater('report', path);
      expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
      expect(stderr).toMatch(message);
    }
    expect((await whitewater('report')).code).toBe(2);
  });

  test('makes a page of a folder of cases, and shows a file name that is markup as text', async () => {
    const path = folder();
    const { path: found } = await foundIn();
    const name = '<img src=x onerror=alert(1)>"&.json';
    cpSync(join(found, caseNames(found)[0] ?? ''), join(path, name));
    expect((await whitewater('report', path)).code).toBe(0);
    const page = readFileSync(join(path, 'index.html'), 'utf8');
    expect(page).toContain('all as expected');
    expect(page).not.toContain('<img');
    expect(page).toContain('&lt;img src=x onerror=alert(1)&gt;&quot;&amp;.json');
  });
});

describe('before the first seed, campaign refuses', () => {
  test('a file as the folder of cases', async () => {
    const file = join(folder(), 'file');
    writeFileSync(file, '');
    const { code, stderr } = await whitewater('campaign', '--seeds', '2', '--out', file);
    expect({ code, stderr }).toMatchObject({ code: 2, stderr: expect.stringContaining('is a file') as string });
  });

  test.each(['campaign.json', 'result.json', 'index.html'])(
    '%s in the folder of cases as the file of a reporter',
    async (name) => {
      const out = folder();
      const { code, stderr } = await whitewater(
        'campaign',
        '--seeds',
        '2',
        '--out',
        out,
        '--reporter',
        'json',
        '--reporter-file',
        join(out, name),
      );
      expect(code).toBe(2);
      expect(stderr).toContain(name);
    },
  );

  test('a folder as the file of a reporter', async () => {
    const path = folder();
    mkdirSync(join(path, 'taken'));
    const { code, stderr } = await whitewater(
      'campaign',
      '--seeds',
      '1',
      '--reporter',
      'junit',
      '--reporter-file',
      join(path, 'taken'),
    );
    expect({ code, stderr }).toMatchObject({ code: 2, stderr: expect.stringContaining('is a folder') as string });
  });

  test('reporters that both want standard output, do not match their files, or do not exist', async () => {
    const refusals: readonly (readonly (string | RegExp)[])[] = [
      [/standard output/, '--json', '--reporter', 'junit'],
      [/give one file for each reporter/, '--reporter', 'junit', '--reporter', 'github'],
      [
        /standard output/,
        '--reporter',
        'junit',
        '--reporter',
        'github',
        '--reporter-file',
        '-',
        '--reporter-file',
        '-',
      ],
      [/--reporter/, '--reporter-file', 'x'],
      [/junit, json, github/, '--reporter', 'xml'],
      [/the same file/, '--reporter', 'junit', '--reporter', 'json', '--reporter-file', 'x', '--reporter-file', 'x'],
    ];
    for (const [message, ...args] of refusals) {
      const { code, stderr } = await whitewater('campaign', '--seeds', '1', ...args.map(String));
      expect(code).toBe(2);
      expect(stderr).toMatch(message ?? '');
    }
  });

  test.each([
    ['replay', '--seed', '1', '--html', ''],
    ['experiment', 'timing', '--csv='],
    ['campaign', '--out', ''],
  ])('an empty value: %s %s', async (...words) => {
    const { code, stderr } = await whitewater(...words);
    expect({ code, stderr }).toMatchObject({ code: 2, stderr: expect.stringContaining('empty value') as string });
  });
});
