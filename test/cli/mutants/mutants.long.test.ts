// `whitewater mutants` for all mutants and controls, on several workers, and resumed; campaigns with a mutant.

import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, timeless, whitewater } from '../program.ts';

describe('mutants', () => {
  // `npm run test:mutants` does the same with more seeds for the controls.
  test('finds every mutant by the damage that it does, and all controls behave as expected', async () => {
    const {
      code,
      mutants: { mutants, controls },
    } = await whitewater('mutants', '--trials', '1', '--controls', '200', '--json', '--out', folder());
    expect(mutants.length).toBeGreaterThan(60);
    expect(mutants.filter(({ killed }) => !killed).map(({ id }) => id)).toEqual([]);
    expect(
      mutants.filter(({ tookEffect }) => tookEffect === 0).map(({ id }) => id),
      'found, but never took effect',
    ).toEqual([]);
    expect(controls.length).toBeGreaterThan(6);
    expect(controls.filter(({ held }) => !held).map(({ id }) => id)).toEqual([]);
    expect(code).toBe(0);
  });

  test('has the same results with any number of workers', async () => {
    const args = [
      'mutants',
      'no-uptodate',
      'commit-no-min',
      'follower-log-is-longer',
      '--trials',
      '2',
      '--seeds',
      '60',
      '--controls',
      '20',
      '--json',
    ];
    const one = await whitewater(...args, '--jobs', '1', '--out', folder());
    const three = await whitewater(...args, '--jobs', '3', '--out', folder());
    expect(timeless(three.mutants)).toEqual(timeless(one.mutants));
  });

  test('an interrupted search continues: searches that are finished and still valid are not repeated', async () => {
    const out = folder();
    const few = ['mutants', 'no-uptodate', 'commit-no-min', '--trials', '2', '--seeds', '60', '--json', '--out', out];
    const whole = await whitewater(...few);
    const log = join(out, 'mutants-searches.jsonl');
    const lines = readFileSync(log, 'utf8').trimEnd().split('\n');
    expect(lines).toHaveLength(4);
    // One is missing, one was run by another program, the last was cut off.
    writeFileSync(
      log,
      `${lines[0] ?? ''}\n${(lines[1] ?? '').replace(/"digest":"[0-9a-f]{16}"/, '"digest":"0000000000000000"')}\n`,
    );
    appendFileSync(log, (lines[2] ?? '').slice(0, 40));
    const resumed = await whitewater(...few, '--resume');
    expect(resumed.stderr).toContain('1 of 4 searches were already finished');
    expect(timeless(resumed.mutants)).toEqual(timeless(whole.mutants));
    const again = await whitewater(...few, '--resume');
    expect(again.stderr).toContain('4 of 4 searches were already finished');
    // Another table in the same folder takes nothing away.
    await whitewater('mutants', 'no-uptodate', '--trials', '1', '--seeds', '60', '--json', '--out', out);
    expect((await whitewater(...few, '--resume')).stderr).toContain('4 of 4 searches were already finished');
    writeFileSync(log, `nonsense\n${lines[0] ?? ''}\n`);
    const refused = await whitewater(...few, '--resume');
    expect(refused.code).toBe(2);
    expect(refused.stderr).toContain(`${log}:1`);
  });
});

describe('a campaign with a mutant', () => {
  test('says that the profile cannot show the mutant, and names one that can', async () => {
    const { code, stdout } = await whitewater(
      'campaign',
      '--break',
      'lease-drift',
      '--profile',
      'calm',
      '--seeds',
      '5',
      '--out',
      folder(),
    );
    expect(code).toBe(0);
    expect(stdout).toContain(
      'lease-drift is unreachable here: it needs drift, which the profile calm does not include',
    );
    expect(stdout).toContain('campaign --profile reads --break lease-drift --stop-on-first');
    const json = await whitewater(
      'campaign',
      '--break',
      'lease-drift',
      '--profile',
      'reads',
      '--seeds',
      '2',
      '--json',
      '--out',
      folder(),
    );
    expect(json.campaign).toMatchObject({ unreachable: null, beyondModel: false });
  });

  test('with faults that Raft does not tolerate says that its violations are no bugs', async () => {
    const { code, stdout } = await whitewater(
      'campaign',
      '--profile',
      'lying-disks',
      '--seeds',
      '10',
      '--shrink-attempts',
      '0',
      '--out',
      folder(),
    );
    expect(code).toBe(1);
    expect(stdout).toContain('The profile lying-disks includes faults that raft does not promise to tolerate');
  });

  test('with --stop-at outcome ends at the first damage, not at the first broken rule', async () => {
    const args = [
      'campaign',
      '--break',
      'commit-prior-term',
      '--seeds',
      '400',
      '--stop-on-first',
      '--shrink-attempts',
      '0',
      '--json',
    ];
    const rule = await whitewater(...args, '--out', folder());
    const harm = await whitewater(...args, '--stop-at', 'outcome', '--out', folder());
    const one = await whitewater(...args, '--stop-at', 'outcome', '--jobs', '1', '--out', folder());
    expect(rule.campaign.failed).toBe(1);
    expect(harm.code).toBe(1);
    expect(harm.campaign.seeds).toBeGreaterThan(rule.campaign.seeds);
    expect(timeless(one.campaign)).toMatchObject({ seeds: harm.campaign.seeds, digest: harm.campaign.digest });
  });
});
