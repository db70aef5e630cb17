import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { root } from '../cli/program.ts';

test('all YAML in the docs is valid', () => {
  for (const name of readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((each) =>
    each.endsWith('.md'),
  )) {
    for (const [, text = ''] of readFileSync(join(root, 'docs', name), 'utf8').matchAll(/```yaml\n([^]*?)```/g)) {
      expect(parse(text)).toBeTypeOf('object');
    }
  }
});
