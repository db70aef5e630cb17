// What a violation says about the services that nodes have used.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Violation } from '../../../src/facts/checker.ts';
import { folder, whitewater } from '../../cli/program.ts';
import { written } from '../../support/javascript-program.ts';
import { programWith, runMaelstrom, systemWith } from '../../support/maelstrom.ts';

const COUNTER = `
  const get = async () => (await rpc('seq-kv', { type: 'read', key: 'sum' })).value ?? 0;
  const refresh = () => rpc('seq-kv', { type: 'write', key: 'fresh', value: id + lastId });
  on.read = async () => { await refresh(); return { value: await get() }; };
  on.add = async ({ delta }) => {
    for (;;) {
      const from = await get();
      const cas = { type: 'cas', key: 'sum', from, to: from + delta, create_if_not_exists: true };
      const { type } = await rpc('seq-kv', cas);
      if (type === 'cas_ok') return;
    }
  };`;
const LOST_UPDATE =
  `${COUNTER} on.add = async ({ delta }) => { await rpc('seq-kv', { type: ` +
  `'write', key: 'sum', value: await get() + delta }); };`;

async function violationsOf(code: string): Promise<readonly Violation[]> {
  const system = await systemWith(code);
  return [1, 2, 3, 4].flatMap((seed) => runMaelstrom(system, { workload: 'g-counter', seed }).violations);
}

const hasNote = ({ evidence = [] }: Violation): boolean =>
  evidence.some((line) => line.includes('from an earlier state'));

test('an old answer of seq-kv is mentioned if a wrong read depends on it', async () => {
  const violations = await violationsOf(`${COUNTER} on.read = async () => ({ value: await get() });`);
  expect(new Set(violations.map(hasNote))).toEqual(new Set([true]));
});

test('it is not mentioned if the wrong read has seen the latest state', async () => {
  expect(new Set((await violationsOf(LOST_UPDATE)).map(hasNote))).toEqual(new Set([false]));
});

test('the explanation of a lost update shows both adds and both writes', async () => {
  const [file, out] = [written({ 'node.cjs': programWith(LOST_UPDATE) }), folder()];
  const { stdout } = await whitewater(
    'maelstrom',
    '-w',
    'g-counter',
    file,
    '--node-count',
    '2',
    '--time-limit',
    '2',
    '--seeds',
    '1',
    '--jobs',
    '1',
    '--out',
    out,
  );
  // The services are not counted.
  expect(stdout).toContain('on 2 nodes');
  const shrunk = join(out, readdirSync(out).find((name) => name.endsWith('.shrunk.json')) ?? '');
  const story = (await whitewater('explain', shrunk, '--system', `maelstrom:${file}`)).stdout.replaceAll(/\s+/g, ' ');
  expect(story.match(/starts operation \d+ to add/g), story).toHaveLength(2);
  expect(story.match(/receives write \(key "sum"/g), story).toHaveLength(2);
});
