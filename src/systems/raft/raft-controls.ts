/**
 * Raft's controls, in the form that the rest of the program uses. Those that must be reported run the correct
 * Raft with faults that Raft does not tolerate.
 */
import type { Control, FaultKind } from '../../system-interface/system.ts';
import { silentControls } from './mutants/silent-controls.ts';
import { createRaft } from './node/node.ts';
import { rules } from './node/rules.ts';
import type { Raft } from './node/state.ts';
import { variantOf } from './raft-mutants.ts';

const silent = silentControls.map((control): Control<Raft> => ({
  ...variantOf(control),
  expect: 'silent',
  shownBy: control.shownBy,
}));

function caught(id: string, explanation: string, source: string, fault: FaultKind): Control<Raft> {
  return { id, explanation, source, protocol: createRaft(rules), expect: 'caught', shownBy: fault, profile: id };
}

const STABLE_STORAGE = 'Raft §2, §5.6, Fig. 2, "stable storage"';

export const raftControls: readonly Control<Raft>[] = [
  ...silent,
  caught(
    'lying-disks',
    'A disk reports a write as durable although it is not. ' +
      'The next crash loses data that the node has already promised to keep.',
    STABLE_STORAGE,
    'lying-sync',
  ),
  caught(
    'lost-disks',
    'A node restarts under its old ID with an empty disk, and then votes and acknowledges entries again.',
    `${STABLE_STORAGE}; dissertation §11.7.3`,
    'lost-disk',
  ),
  caught(
    'silent-corruption',
    'A record changes on the disk, and its checksum does not reveal it.',
    STABLE_STORAGE,
    'silent-corruption',
  ),
];
