// The slower tests of what people stored and scripted with commit 48e1fbe.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { whitewater } from '../cli/program.ts';
import {
  campaigns,
  copyOfStore,
  expectSameCampaign,
  here,
  recorded,
  released,
  results,
  sameRuns,
} from './recorded-commands.ts';

const PAGES = [
  'index.html',
  'module-raft-correct-default-nodes-2-seed-0.run.html',
  'module-raft-correct-default-nodes-2-seed-0.shrunk.run.html',
  'raft-no-uptodate-default-nodes-3-seed-2.run.html',
  'raft-no-uptodate-default-nodes-3-seed-2.shrunk.run.html',
];

/** The path of every field in a JSON value, those of lists without their numbers. */
function fieldsOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const own = path === '' ? key : `${path}.${key}`;
    return [own, ...fieldsOf(item, own)];
  });
}

test.each(campaigns.long)('a campaign of $name has the same result', expectSameCampaign);

describe('a store', () => {
  test.each(results.resumed)('lets an interrupted campaign of $name be completed', async ({ id, result }) => {
    const ended = await recorded(['campaign', '--resume', id, '--jobs', '1', '--out', '$STORE']);
    if (sameRuns) expect(ended.campaign).toMatchObject(result);
    else expect([ended.code, ended.stderr]).toEqual([2, expect.stringContaining(released.programVersion)]);
  });

  test('gets a report with the same pages', async () => {
    const store = copyOfStore();
    const { code, stderr } = await whitewater('report', store, '--system', join(here, 'module', 'library.js'));
    expect(code, stderr).toBe(0);
    expect(readdirSync(store, { recursive: true })).toEqual(expect.arrayContaining(PAGES));
  });
});

describe('the interface', () => {
  test.each(released.json)('has the JSON fields of $name', async ({ args, code, fields }) => {
    const ended = await recorded(args);
    expect(ended.code).toBe(code);
    const found = new Set(fieldsOf(JSON.parse(ended.stdout)));
    expect(fields.filter((field) => !found.has(field))).toEqual([]);
  });
});
