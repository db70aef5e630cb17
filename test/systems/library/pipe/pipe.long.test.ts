// Programs behind pipes that fail during a run, as users of the command line see them.

import { expect, test } from 'vitest';
import { caseNames, folder, spawned } from '../../../cli/program.ts';

const system = (mistake: string): string => `pipe:node test/systems/library/pipe/piped-raft.mjs ${mistake}`;

/** The first of these seeds has five nodes, and the others have fewer. */
const seeds = ['--from', '3', '--seeds', '3'];

test.each([
  ['ends', 'exit', 'LibraryFailure', 'its process ended with exit code 7: \x1B[31mout of ideas'],
  ['never answers', 'silence', 'LibraryOverrun', 'its process did not return for 10 seconds'],
  ['answers with a text', 'text', 'ContractError', 'its answer is not JSON: \x1B[31mhello'],
  ['writes a line that is too long', 'long', 'LibraryFailure', 'its answer is longer than 64 MB'],
  ['adds an unknown member', 'unknown', 'ContractError', 'its answer is wrong (Unrecognized key: "colour")'],
  ['gives a member of a wrong type', 'type', 'ContractError', 'its answer is wrong at do.0.index ('],
])('a program that %s has a violation with its case, and the campaign continues', async (_, mistake, error, reason) => {
  const out = folder();
  const { campaign } = await spawned(
    'campaign',
    '--system',
    system(mistake),
    ...seeds,
    '--shrink-attempts',
    '0',
    '--out',
    out,
    '--json',
  );
  expect(campaign).toMatchObject({
    passed: 2,
    failed: 1,
    violations: [{ seed: 3, signature: `no-exception/node-threw[${error}]` }],
  });
  expect(campaign.violations[0]?.message).toContain(`threw ${error}: piped-raft, event tick: ${reason}`);
  expect(caseNames(out)).toHaveLength(1);
});

test('a program that never answers is ended together with the script that started it', async () => {
  const { replay } = await spawned(
    'replay',
    '--system',
    `pipe:sh -c "${system('silence').slice('pipe:'.length)}; exit"`,
    '--seed',
    '3',
    '--json',
  );
  expect(replay.violation?.message).toContain('its process did not return for 10 seconds');
});

test('a program can write a megabyte of errors', async () => {
  const { campaign } = await spawned('campaign', '--system', system('chatter'), ...seeds, '--out', folder(), '--json');
  expect(campaign).toMatchObject({ passed: 3 });
});
