// A failing case as a campaign saves it, made without a campaign: of a short run, so that tests can replay it often.

import { present } from '../../src/base/assert.ts';
import { formatCase } from '../../src/run/cases/case.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

export const MUTANT = 'no-uptodate';
export const SEED = 6;

const testCase = drawCase(raftSystem, present(raftSystem.profiles[0], 'the default profile'), SEED, 'rule', {
  mutant: MUTANT,
});
const { digest, violations } = run(testCase, raftSystem);
const { checker, signature } = present(violations[0], 'its violation');

export const savedSignature = signature;
export const savedText = formatCase({ ...testCase, expect: { checker, signature, digest } });
