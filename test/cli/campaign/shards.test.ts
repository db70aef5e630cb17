// Shards merge to the campaign that a single run of all seeds would have been. `merge` refuses stores that do not fit
// together.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from '@photostructure/sqlite';
import { beforeAll, describe, expect, test } from 'vitest';
import { present } from '../../../src/base/assert.ts';
import { registerSystem } from '../../../src/systems/register/system.ts';
import { failingSeeds } from '../../support/failing-cases.ts';
import { folder } from '../../support/folder.ts';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { caseNames, type Ended, timeless, whitewater } from '../program.ts';

const failing = failingSeeds({ mutant: 'ack-before-sync', system: registerSystem }, 40);
/** A failing seed that is followed by 30 others. */
const FROM = present(
  failing.find((seed, i) => (failing[i + 1] ?? 0) > seed + 30),
  'such a seed',
);
/** Finds one violation, in the first shard. */
const BROKEN = [
  'campaign',
  '--system',
  'dist/systems/register/system.js',
  '--break',
  'ack-before-sync',
  '--from',
  String(FROM),
  '--seeds',
  '30',
  '--shrink-attempts',
  '5',
  '--jobs',
  '1',
];

/** As if all cases had been saved in one place. */
function placeless({ campaign }: Ended, ...folders: readonly string[]): unknown {
  return JSON.parse(folders.reduce((text, path) => text.replaceAll(path, '.'), JSON.stringify(timeless(campaign))));
}

async function refused(message: RegExp, ...parts: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await whitewater('merge', ...parts, '--json', '--out', folder());
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(message);
}

describe('a campaign in three shards', () => {
  /** One run of all seeds; the second shard alone; the first and the third one. */
  let [whole, second, others] = ['', '', ''];
  let one: Ended;

  beforeAll(async () => {
    [whole, second, others] = [folder(), folder(), folder()];
    one = await whitewater(...BROKEN, '--json', '--out', whole);
    await whitewater(...BROKEN, '--shard', '2/3', '--out', second);
    for (const shard of ['3/3', '1/3']) await whitewater(...BROKEN, '--shard', shard, '--out', others);
  });

  test('merges to the result of one run, wherever the shards ran', async () => {
    const merged = folder();
    const result = await whitewater('merge', second, others, '--json', '--out', merged);
    expect(result.code).toBe(1);
    expect(placeless(result, merged)).toEqual(placeless(one, whole));
    expect(caseNames(merged)).toEqual(caseNames(whole));
    expect((await whitewater('show', '--json', '--out', merged)).campaign).toEqual(result.campaign);
  });

  test('is refused if a shard is missing, is there twice or is from another campaign: exit 2', async () => {
    await refused(/shards 1\/3, 3\/3 are missing; add the folder that contains them/, second);
    await refused(/shard 2\/3 is missing; add the folder that contains it/, others);
    const copy = folder();
    cpSync(second, copy, { recursive: true });
    await refused(
      new RegExp(
        `shard 2/3, campaign 1 in \\S+ and shard 2/3, campaign 1 in \\S+ overlap: ` +
          `both ran seed ${FROM + 10}; name each shard once`,
      ),
      second,
      copy,
    );
    const store = new DatabaseSync(join(copy, 'whitewater.db'));
    store.exec("UPDATE campaigns SET settings = json_set(settings, '$.nodes', 3)");
    store.close();
    await refused(/cannot be merged, because their settings differ \(nodes: as drawn, 3\)/, others, copy);
    await refused(/there is no campaign 9 in \S+whitewater\.db; the last one is 1\n/, `${second}#9`);
  });

  test('compares with another: what is new is listed, and only that fails', async () => {
    const worse = await whitewater('compare', second, whole);
    expect(worse.code).toBe(1);
    expect(worse.stdout).toMatch(
      joinedPattern(
        /^1 NEW\nbefore {2}campaign 1 in \S+: 10 seeds of register /,
        /broken by ack-before-sync, default, shard 2\/3, version/,
      ),
    );
    expect(worse.stdout).toMatch(
      /\nNew\nbefore +after +class +signature\n0 in 10 +1 in 30 +outcome +[^\n]*\n {2}replay: node \S+ replay \S+/,
    );
    const better = await whitewater('compare', whole, second);
    expect(better.code).toBe(0);
    expect(better.stdout).toMatch(
      /^NOTHING NEW\n[^]*\nGone\nbefore +after +by chance +class +signature\n1 in 30 +0 in 10 +75 % +outcome/,
    );
    const json = await whitewater('compare', whole, `${second}#1`, '--json');
    expect(JSON.parse(json.stdout)).toMatchObject({
      before: { shard: null },
      after: { shard: '2/3' },
      new: [],
      gone: [{ class: 'outcome' }],
    });
  });
});

test.each([
  [['--seeds', '9', '--shard', '6/5'], /--shard .*6\/5/],
  [['--seeds', '9', '--shard', '0/5'], /--shard .*0\/5/],
  [['--seeds', '9', '--shard', 'two'], /--shard .*two/],
  [['--shard', '1/5'], /--shard 1\/5 .*--seeds N/],
  [['--seeds', '4', '--shard', '1/5'], /4 seeds .*5/],
  [['--seeds', '9', '--time', '5s', '--shard', '1/5'], /--time/],
  [['--seeds', '9', '--guided', '--shard', '1/5'], /guided/],
])('a shard that makes no sense is refused: %j', async (words, message) => {
  const { code, stdout, stderr } = await whitewater('campaign', ...words, '--out', folder());
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toMatch(message);
});
