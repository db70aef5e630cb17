/** Cases whose recordings have something to show. */
import { present } from '../../src/base/assert.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { findProfile } from '../../src/run/plans/profile.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { type Outcome, run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

export function raftSeed(profile: string, seed: number, mutant?: string): Case {
  const drawn = drawCase(
    raftSystem,
    present(findProfile(raftSystem, profile), profile),
    seed,
    'end',
    mutant === undefined ? {} : { mutant },
  );
  return { ...drawn, maxEvents: 4_000 };
}

/** A run of this mutant that shows a violation, but not at once. */
export function failingRun(mutant: string): Case {
  return runWith('violated', mutant);
}

export function passingRun(): Case {
  return runWith('passed');
}

function runWith(verdict: Outcome['verdict'], mutant?: string): Case {
  for (let seed = 0; seed < 1000; seed++) {
    const testCase = raftSeed('default', seed, mutant);
    const outcome = run({ ...testCase, stopAt: 'outcome' }, raftSystem);
    if (outcome.verdict === verdict && outcome.events > 1_500 && outcome.events < 3_500) return testCase;
  }
  throw new Error(`no seed of ${mutant ?? 'Raft'} is ${verdict}`);
}

/** Everything in it: crashes, snapshots, changes of membership, reads, and a few that go wrong. */
export const RAFT_CASES: readonly (readonly [name: string, testCase: Case])[] = [
  ['default 3', raftSeed('default', 3)],
  ['default 13', raftSeed('default', 13)],
  ['snapshots 2', raftSeed('snapshots', 2)],
  ['membership 1', raftSeed('membership', 1)],
  ['crashes 4, broken', raftSeed('crashes', 4, 'ack-before-sync')],
  ['default, broken', failingRun('no-uptodate')],
];
