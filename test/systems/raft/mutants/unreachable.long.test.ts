import { expect, test } from 'vitest';
import { whyUnreachable } from '../../../../src/campaign/mutants/unreachable.ts';
import { consensusProfiles } from '../../../../src/consensus/plans/profiles.ts';
import { reaches } from '../../../../src/facts/severity.ts';
import { drawCase } from '../../../../src/run/plans/swarm.ts';
import { run } from '../../../../src/run/run.ts';
import { raftSystem } from '../../../../src/systems/raft/system.ts';

const SEEDS = Array.from({ length: 3 }, (_, seed) => seed);

test('no mutant is called unreachable in a profile whose first runs show it', () => {
  for (const profile of consensusProfiles) {
    const unreachable = raftSystem.mutants.filter(({ needs }) => whyUnreachable(needs, profile) !== null);
    const shown = unreachable.filter(({ id: mutant }) =>
      SEEDS.some((seed) =>
        reaches(run(drawCase(raftSystem, profile, seed, 'outcome', { mutant }), raftSystem).violations, 'outcome'),
      ),
    );
    if (profile.beyondModel !== true) {
      expect(
        shown.map(({ id }) => id),
        profile.name,
      ).toEqual([]);
    }
  }
});
