// Code of a system that never returns. The limit is short here, and an endless loop exceeds it on every machine.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { loadMaelstrom } from '../../src/loading/systems.ts';
import { expectUserCode } from '../../src/loading/user-runs.ts';
import { checkAdapter } from '../../src/debug/adapter/adapter-checks.ts';
import { setTimeLimit } from '../../src/run/time-limit.ts';
import { written } from '../support/javascript-program.ts';
import { programWith, runMaelstrom } from '../support/maelstrom.ts';
import { SmallNode, smallRaft } from '../systems/library/small-raft.ts';

beforeEach(() => {
  expectUserCode(1);
});
afterEach(() => {
  setTimeLimit((part) => {
    part();
  });
});

test('an endless loop in an adapter is reported, and ends the checks', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override propose(): void {
          for (;;);
        }
      })(host),
  );
  expect([...checkAdapter(system, 1)]).toMatchObject([
    {
      problem: expect.stringContaining('EndlessLoop: its code did not return for 1 seconds') as string,
      seen: { seed: 0, profile: 'calm' },
    },
  ]);
});

test('an endless loop in a program for Maelstrom is reported with advice for such programs', async () => {
  const system = await loadMaelstrom(written({ 'node.cjs': programWith('on.echo = () => { for (;;); };') }), 1);
  expect(runMaelstrom(system, { workload: 'echo', seed: 1, nodes: 1 }).violations).toMatchObject([
    {
      message: expect.stringMatching(/its code did not return.*must sleep: call time\.Sleep/) as string,
      source: 'docs/guides/maelstrom.md, messages about the node',
    },
  ]);
});
