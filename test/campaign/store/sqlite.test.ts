// The SQLite module: loaded only for stored campaigns, and where it is missing, campaigns run without a store.

import { readFileSync } from 'node:fs';
import Module from 'node:module';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { caseNames, firstFound, spawned, whitewater } from '../../cli/program.ts';
import { folder } from '../../support/folder.ts';
import { joinedPattern } from '../../support/joined-pattern.ts';

const loader = Module as unknown as { _load: (name: string, ...more: readonly unknown[]) => unknown };
const MISSING = joinedPattern(
  /the package @photostructure\/sqlite is not installed; to /,
  /install it: npm install @photostructure\/sqlite@([\d.]+)\n$/,
);

describe('without the module', () => {
  const { _load: load } = loader;
  let asked = 0;

  beforeEach(() => {
    asked = 0;
    loader._load = (name, ...more) => {
      if (name !== '@photostructure/sqlite') return load(name, ...more);
      asked++;
      throw Object.assign(new Error(`Cannot find module '${name}'`), { code: 'MODULE_NOT_FOUND' });
    };
  });
  afterEach(() => {
    loader._load = load;
  });

  test.each([
    'list',
    'show',
    'compare 1 2',
    'merge one other',
    'campaign --resume last',
    'campaign --continue --seeds 3',
    'campaign --forever',
  ])('%s says how to install it: exit 4', async (command) => {
    const { code, stdout, stderr } = await whitewater(...command.split(' '), '--out', folder());
    expect({ code, stdout, lines: stderr.split('\n').length }).toEqual({ code: 4, stdout: '', lines: 2 });
    const [, version] = MISSING.exec(stderr) ?? [];
    const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
      readonly dependencies: { readonly [name: string]: string };
    };
    expect(version).toBe(dependencies['@photostructure/sqlite']);
  });

  test('commands that store nothing do not ask for it', async () => {
    expect(await whitewater('replay', '--seed', '1')).toMatchObject({ code: 0, stderr: '' });
    expect(asked).toBe(0);
  });
});

test('without a binary for this machine a campaign runs, saves its cases, and says what is missing', async () => {
  const out = folder();
  const variable = '@PHOTOSTRUCTURE/SQLITE_PREBUILD';
  process.env[variable] = folder();
  const campaign = spawned(
    'campaign',
    '--system',
    'dist/systems/register/system.js',
    '--break',
    'ack-before-sync',
    '--seeds',
    '10',
    '--jobs',
    '1',
    '--shrink-attempts',
    '0',
    '--json',
    '--out',
    out,
  );
  delete process.env[variable];
  const ended = await campaign;
  expect(ended.code).toBe(1);
  expect(ended.stderr).toMatch(
    joinedPattern(
      /^whitewater: --resume, list, .* will not know this campaign, because the package \S+ has no /,
      /binary for this machine \(No native build.*--directory node_modules\/@photostructure\/sqlite\n$/,
    ),
  );
  expect(caseNames(out)).toHaveLength(ended.campaign.violations.length);
  expect(
    (await whitewater('replay', firstFound(ended).case ?? '', '--system', 'dist/systems/register/system.js')).code,
  ).toBe(1);
});
