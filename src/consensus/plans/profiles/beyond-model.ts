/** The profiles with faults that no replicated log tolerates. Their runs show that the checkers notice the damage. */
import type { FaultKind, Profile } from '../../../system-interface/system.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';

export const profilesBeyondModel: readonly Profile<ConsensusVocabulary>[] = [
  beyondModel(
    'lying-disks',
    'Disks that say that they have written, and have not: Raft does not stand that, and is caught.',
    'lying-sync',
  ),
  beyondModel(
    'lost-disks',
    'Nodes that come back under their old ids with empty disks: Raft does not stand that, and is caught.',
    'lost-disk',
  ),
  beyondModel(
    'silent-corruption',
    'Records that change on the disk unnoticed: Raft does not stand that, and is caught.',
    'silent-corruption',
  ),
];

/** Creates the profile of a control: one kind of fault that is not tolerated, and a few others. */
function beyondModel(name: string, description: string, fault: FaultKind): Profile<ConsensusVocabulary> {
  return {
    name,
    description,
    sizes: [3, 4, 5],
    faults: ['crash', 'partition', 'heavy-tail'],
    always: [fault],
    beyondModel: true,
    chaos: [25, 60],
  };
}
