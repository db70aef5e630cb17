// Code of a system that never returns. The limit is short here, and an endless loop exceeds it on every machine.
import { expect, test } from 'vitest';
import { at } from '../../src/base/assert.ts';
import { checkAdapter } from '../../src/debug/adapter/adapter-checks.ts';
import { loadMaelstrom } from '../../src/loading/systems.ts';
import { withTimeLimit } from '../../src/loading/user-runs.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { registerSystem } from '../../src/systems/register/system.ts';
import { written } from '../support/javascript-program.ts';
import { programWith, runMaelstrom } from '../support/maelstrom.ts';
import { SmallNode, smallRaft } from '../systems/library/small-raft.ts';

test('an endless loop in an adapter is reported, and ends the checks', () => {
  const system = smallRaft(
    (host) =>
      new (class extends SmallNode {
        override propose(): void {
          for (;;);
        }
      })(host),
  );
  expect([...checkAdapter(withTimeLimit(system, 1), 1)]).toMatchObject([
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

test('a limit belongs to one system, and leaves nothing in the global object', () => {
  const names = Reflect.ownKeys(globalThis);
  const limited = withTimeLimit(Object.freeze({ ...registerSystem }));
  const testCase = drawCase(registerSystem, at(registerSystem.profiles, 0), 1, 'end', {});
  expect(run(testCase, limited)).toEqual(run(testCase, registerSystem));
  expect('limitTime' in registerSystem).toBe(false);
  expect(Reflect.ownKeys(globalThis)).toEqual(names);
});

test('a system with a limit keeps inherited methods that use private fields', () => {
  class Services {
    readonly #nodes = [7];
    services(): readonly number[] {
      return this.#nodes;
    }
  }
  expect(withTimeLimit(Object.assign(new Services(), registerSystem)).services?.({})).toEqual([7]);
});
