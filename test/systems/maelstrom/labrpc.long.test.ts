// The Raft for the labs of MIT 6.5840, built with the Go compiler, and corrected as its README says.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { folder } from '../../support/folder.ts';
import { builtIn } from '../../support/go-build.ts';
import { runMaelstrom, systemOf } from '../../support/maelstrom.ts';
import { has } from '../../support/tools.ts';

const example = fileURLToPath(new URL('../../../examples/maelstrom/labrpc', import.meta.url));

/** Builds the example with this Raft, and returns the path of the module. */
function built(raft: string): string {
  const place = folder();
  cpSync(example, place, { recursive: true });
  writeFileSync(join(place, 'raft1', 'raft.go'), raft);
  return builtIn(place);
}

test.runIf(has('go'))(
  'the Raft that compares only the terms of logs loses writes, and the corrected one does not',
  async () => {
    const source = readFileSync(join(example, 'raft1', 'raft.go'), 'utf8');
    const correction = /```go\n(\tisUpToDate.*\n)```/.exec(readFileSync(join(example, 'README.md'), 'utf8'))?.[1] ?? '';
    const corrected = source.replace(/\tisUpToDate :=.*\n/, correction);
    expect(corrected).not.toBe(source);
    const [broken, correct] = [await systemOf(built(source)), await systemOf(built(corrected))];
    const failing = Array.from({ length: 100 }, (_, seed) => seed).findIndex(
      (seed) =>
        runMaelstrom(broken, { workload: 'lin-kv', seed, nodes: 3, nemesis: ['partition', 'crash'] }).violations[0]
          ?.clause === 'not-linearizable',
    );
    expect(failing).toBeGreaterThanOrEqual(0);
    for (let seed = failing; seed < failing + 5; seed++) {
      const { verdict, violations } = runMaelstrom(correct, {
        workload: 'lin-kv',
        seed,
        nodes: 3,
        nemesis: ['partition', 'crash'],
      });
      expect([seed, verdict, violations]).toEqual([seed, 'passed', []]);
    }
  },
);
