import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, whitewater } from '../program.ts';

test('the demo finds a failing seed, shrinks and explains it, and prints commands that work', async () => {
  const out = folder();
  const { code, stdout } = await whitewater('demo', '--no-open', '--out', out);
  expect(code).toBe(0);
  expect(stdout).toMatch(/seed 0 .*no violation/);
  expect(stdout).toMatch(/seed \d+ .*violates one-vote-per-term/);
  expect(stdout.match(/^ {2}\d\. node /gm)?.length).toBeGreaterThan(2);
  expect(stdout).toContain('With the rule in place, Raft survives the same faults.');
  expect(readFileSync(join(out, 'demo.html'), 'utf8')).toContain('dup-vote-count');
  const [replay = '', campaign = '', healthy = ''] = stdout.match(/^ {4}node dist\/cli\/main\.js .*$/gm) ?? [];
  expect(healthy).toContain('campaign');
  expect((await whitewater(...replay.trim().split(' ').slice(2))).code).toBe(1);
  const found = await whitewater(
    ...campaign.trim().split(' ').slice(2),
    '--shrink-attempts',
    '0',
    '--out',
    out,
    '--json',
  );
  expect(found.campaign.signatures.map(({ checker }) => checker)).toContain('one-vote-per-term');
});
