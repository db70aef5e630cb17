// Correct nodes in Go pass their workloads. They answer each message in a goroutine of its own, like Maelstrom's
// library.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { WORKLOAD_NAMES } from '../../../src/systems/maelstrom/workloads/workload-names.ts';
import { builtIn } from '../../support/go-build.ts';
import { runMaelstrom, systemOf } from '../../support/maelstrom.ts';
import { has } from '../../support/tools.ts';

const PROGRAMS = [...WORKLOAD_NAMES.map((name) => [name, name] as const), ['broadcast-gossip', 'broadcast'] as const];

test.runIf(has('go')).each(PROGRAMS)(
  '%s passes with partitions, and the same seed gives the same run',
  async (program, workload) => {
    const system = await systemOf(builtIn(join(import.meta.dirname, 'nodes', 'go', program)));
    const [first, second, again] = [1, 2, 1].map((seed) =>
      runMaelstrom(system, { workload, seed, nemesis: ['partition'] }),
    );
    for (const outcome of [first, second]) {
      expect(outcome).toMatchObject({ verdict: 'passed', violations: [] });
      expect(outcome?.goals['a client was answered']).toBeGreaterThan(20);
    }
    expect(again?.digest).toBe(first?.digest);
  },
);
