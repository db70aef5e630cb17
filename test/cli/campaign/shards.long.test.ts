// More ways to split a campaign: shards that find cases of the same name, that stop early, and campaigns that follow
// each other.

import { expect, test } from 'vitest';
import { folder } from '../../support/folder.ts';
import { timeless, whitewater } from '../program.ts';

const raft = ['campaign', '--break', 'commit-prior-term', '--jobs', '1'];

test('shards merge with their own cases, whatever else is in their folders', async () => {
  const [first, second, merged] = [folder(), folder(), folder()];
  const args = [...raft, '--seeds', '4'];
  // This shrinks the case of the first shard less.
  await whitewater(...args, '--shrink-attempts', '2', '--out', second);
  await whitewater(...args, '--shrink-attempts', '60', '--shard', '1/2', '--out', first);
  await whitewater(...args, '--shrink-attempts', '60', '--shard', '2/2', '--out', second);
  const { campaign } = await whitewater('merge', second, first, '--json', '--out', merged);
  const shrunk = campaign.signatures[0]?.shrunk;
  const { replay } = await whitewater('replay', shrunk?.file ?? '', '--json');
  expect(replay.events).toBe(shrunk?.events);
});

test('shards with --stop-on-first merge to the lowest failing seed', async () => {
  const args = [...raft, '--from', '102', '--seeds', '30', '--stop-on-first', '--shrink-attempts', '0'];
  const [whole, out] = [folder(), folder()];
  const one = await whitewater(...args, '--json', '--out', whole);
  for (const shard of ['1/3', '2/3']) await whitewater(...args, '--shard', shard, '--out', out);
  // The third shard is not needed.
  const result = await whitewater('merge', out, '--json', '--out', out);
  expect(JSON.stringify(timeless(result.campaign)).replaceAll(out, whole)).toBe(JSON.stringify(timeless(one.campaign)));
});

test('campaigns whose seeds follow each other merge too, and missing seeds are named', async () => {
  const [first, second, third] = [folder(), folder(), folder()];
  const args = ['campaign', '--system', 'dist/systems/register/system.js', '--jobs', '1'];
  await whitewater(...args, '--seeds', '20', '--out', first);
  await whitewater(...args, '--from', '20', '--seeds', '10', '--out', second);
  await whitewater(...args, '--from', '35', '--seeds', '10', '--out', third);
  const merged = await whitewater('merge', second, first, '--json', '--out', folder());
  const one = await whitewater(...args, '--seeds', '30', '--json', '--out', folder());
  expect(timeless(merged.campaign)).toEqual(timeless(one.campaign));
  const { code, stderr } = await whitewater('merge', first, second, third, '--out', folder());
  expect(code).toBe(2);
  expect(stderr).toMatch(/seeds 30 to 34 are missing between campaign 1 in \S+ and campaign 1 in /);
});
