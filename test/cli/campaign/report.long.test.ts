// `report` of a table of mutants, records with several workers, and `--reporter`: what runs more seeds than
// report.test.ts.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FEW_SEEDS, foundIn, recordIn } from '../found-campaign.ts';
import { caseNames, folder, printed, timeless, whitewater } from '../program.ts';

describe('the record of a campaign', () => {
  test('is the same for any number of workers, except for what depends on the clock', async () => {
    const out = folder();
    const records = [];
    for (const jobs of ['1', '2']) {
      await whitewater(...FEW_SEEDS, '--out', out, '--jobs', jobs, '--html', '--force');
      const record = recordIn(out);
      records.push({ ...timeless(record), summary: timeless(record.summary) });
    }
    expect(records[1]).toEqual(records[0]);
  });

  test('has the command that gives the same digest', async () => {
    const { path } = await foundIn();
    const { repeat, summary } = recordIn(path);
    expect((await printed(repeat, '--json')).campaign.digest).toBe(summary.digest);
  });

  test('is not a case for replay', async () => {
    const { path } = await foundIn();
    const { corpus, code } = await whitewater('replay', path, '--json');
    expect(code).toBe(0);
    expect(corpus.cases).toHaveLength(caseNames(path).length);
  });
});

test('report makes the page of a table of mutants', async () => {
  const path = folder();
  await whitewater('mutants', 'no-uptodate', '--trials', '2', '--controls', '0', '--out', path, '--quiet');
  const { code } = await whitewater('report', path);
  expect(code).toBe(0);
  expect(readFileSync(join(path, 'index.html'), 'utf8')).toContain('Seeds until each mutant is found');
});

describe('--reporter', () => {
  test('replaces the text on standard output', async () => {
    const { code, stdout } = await whitewater(...FEW_SEEDS, '--out', folder(), '--reporter', 'junit');
    expect(code).toBe(1);
    expect(stdout).toMatch(/^<\?xml version="1\.0" encoding="UTF-8"\?>\n<testsuites /);
    expect(stdout).toContain('<failure message=');
  });

  test('writes files in addition to the text, one for each reporter in their order', async () => {
    const path = folder();
    const [xml, json] = [join(path, 'new', 'a.xml'), join(path, 'a.json')];
    const { stdout, campaign } = await whitewater(
      ...FEW_SEEDS,
      '--out',
      folder(),
      '--json',
      '--reporter',
      'junit',
      '--reporter',
      'json',
      '--reporter-file',
      xml,
      '--reporter-file',
      json,
    );
    expect(readFileSync(xml, 'utf8')).toContain(`value="${campaign.digest}"`);
    expect(readFileSync(json, 'utf8')).toBe(stdout);
  });

  test('reports scenarios, cases and mutants', async () => {
    const { path } = await foundIn();
    const scenario = await whitewater(
      'scenario',
      'run',
      'figure-8',
      '--break',
      'commit-prior-term',
      '--reporter',
      'github',
    );
    expect(scenario.stdout).toMatch(/^::error title=scenarios\.commit-prior-term%3A figure-8::/);
    const corpus = await whitewater('replay', path, '--reporter', 'github');
    expect(corpus.stdout).toMatch(/^::notice title=replay [^:]*::\d+ cases?, all as expected\n$/);
    const one = await whitewater('replay', join(path, caseNames(path)[0] ?? ''), '--reporter', 'github');
    expect(one.stdout).toMatch(/^::error title=raft%2C broken by commit-prior-term%3A commit-is-justified/);
    const mutants = await whitewater(
      'mutants',
      'no-uptodate',
      '--trials',
      '1',
      '--controls',
      '0',
      '--out',
      folder(),
      '--quiet',
      '--reporter',
      'junit',
    );
    expect(mutants.stdout).toContain('<testcase name="no-uptodate" classname="mutants.');
  });

  test('fails if it cannot write its file', async () => {
    const path = folder();
    writeFileSync(join(path, 'taken'), '');
    const { code, stderr } = await whitewater(
      'campaign',
      '--seeds',
      '1',
      '--out',
      path,
      '--reporter',
      'junit',
      '--reporter-file',
      join(path, 'taken', 'below'),
    );
    expect(code).toBe(4);
    expect(stderr).toContain('below');
  });
});

test('a page names an absolute folder in the current one by its relative path', async () => {
  const name = `reports/test-${process.pid}`;
  try {
    await whitewater('campaign', '--seeds', '1', '--html', '--out', resolve(name));
    const page = readFileSync(join(name, 'index.html'), 'utf8');
    expect(page).toContain(`--out ${name}`);
    expect(page).not.toContain(resolve());
  } finally {
    rmSync(name, { recursive: true, force: true });
  }
});
