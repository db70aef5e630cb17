// The examples of docs/guides/maelstrom.md. test/docs/examples.long.test.ts runs its commands.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { written } from '../../support/javascript-program.ts';
import { runMaelstrom, systemOf } from '../../support/maelstrom.ts';

const textOf = (file: string): string => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');

const [resending = '', remembering = ''] = Array.from(
  textOf('docs/guides/maelstrom.md').matchAll(/```js\n([^]*?)```/g),
  ([, code = '']) => code,
);

test('a broadcast that sends each message once loses some in a partition; the corrected one does not', async () => {
  const broken = await systemOf('examples/maelstrom/broadcast.mjs');
  const corrected = await systemOf(
    written({ 'broadcast.mjs': `${textOf('examples/maelstrom/broadcast.mjs')}${resending}` }),
  );
  const verdicts = [broken, corrected].map((system) =>
    [1, 2, 3].map((seed) => runMaelstrom(system, { workload: 'broadcast', seed, nemesis: ['partition'] }).verdict),
  );
  expect(verdicts[0]).toContain('violated');
  expect(verdicts[1]).toEqual(['passed', 'passed', 'passed']);
});

test('the Raft that forgets its vote loses writes, and the corrected one does not', async () => {
  const source = textOf('examples/maelstrom/raft.mjs');
  const corrected = source.replace('    if (granted) resetTimer();\n', remembering);
  expect(corrected).not.toBe(source);
  const [broken, correct] = [
    await systemOf('examples/maelstrom/raft.mjs'),
    await systemOf(written({ 'raft.mjs': corrected })),
  ];
  expect(runMaelstrom(broken, { workload: 'lin-kv', seed: 5 }).violations[0]?.signature).toBe(
    'history/not-linearizable[lin-kv]',
  );
  for (const seed of [5, 6, 7, 8]) {
    const { verdict, violations } = runMaelstrom(correct, {
      workload: 'lin-kv',
      seed,
      nemesis: ['partition', 'crash'],
    });
    expect([seed, verdict, violations]).toEqual([seed, 'passed', []]);
  }
});
