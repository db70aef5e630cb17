// The script of docs/guides/campaign-api.md, with fewer seeds.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, root, whitewater } from '../../cli/program.ts';
import { ranScript } from './installed-script.ts';

test('the script of the guide prints the digest of the command', async () => {
  const guide = readFileSync(join(root, 'docs/guides/campaign-api.md'), 'utf8');
  const [, script = ''] = /```js\n([^]*?)```/.exec(guide) ?? [];
  const [, words = ''] = /same digest as `npx whitewater (.*?)`/.exec(guide) ?? [];
  const fewer = (text: string): string => text.replaceAll(/\b200\b/g, '8');
  const { stdout, stderr } = await ranScript(folder(), fewer(script));
  const { campaign } = await whitewater(...fewer(words).split(' '), '--out', folder());
  expect(stdout).toBe(`${campaign.digest}\n`);
  expect(stderr).toContain('campaign 1, crashes | 8 seeds');
});
