/** The profiles that do not concentrate on one part of the protocol: with all faults, or with none. */
import type { FaultKind, Profile } from '../../../system-interface/system.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';
import { CLIENT_FAULTS } from './client-faults.ts';

/** Every kind of fault that a replicated log must tolerate, except those that never end. */
const GENERAL_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'one-way-cut',
  'clog',
  'slow-disk',
  'drift',
  'jump',
  'fire-timer',
  'loss',
  'duplication',
  'heavy-tail',
  'torn-write',
  'attack',
  'rolling-restart',
  'swizzle-clog',
  'stalled-disk',
  'full-disk',
  'sync-error',
  'stalling-links',
  'blocking-disk',
  'lost-write',
  ...CLIENT_FAULTS,
];

/** All kinds of faults that occur in `allAttacks`. */
const AIMED_FAULTS: readonly FaultKind[] = [
  'crash',
  'pause',
  'partition',
  'one-way-cut',
  'clog',
  'slow-disk',
  'fire-timer',
  'drift',
];

export const defaultProfile: Profile<ConsensusVocabulary> = {
  name: 'default',
  description:
    'One to seven nodes and every kind of fault that Raft must tolerate. ' +
    'Most runs are drawn from the other profiles.',
  // Half of the sizes are even, because only these reveal code that takes half of the nodes for a majority.
  sizes: [1, 2, 3, 3, 3, 4, 4, 4, 4, 5, 5, 6, 6, 7],
  faults: GENERAL_FAULTS,
  rarely: ['bit-rot', 'permanent-failure'],
  attacksWith: [...AIMED_FAULTS, 'blocking-disk'],
  chaos: [25, 60],
  // Runs that concentrate on one part find most bugs sooner. Those of `partitions` are three times as long.
  mix: [
    'default',
    'default',
    'default',
    'default',
    'membership',
    'membership',
    'reads',
    'reads',
    'leases',
    'leases',
    'crashes',
    'crashes',
    'snapshots',
    'snapshots',
    'sessions',
    'sessions',
    'transfers',
    'transfers',
    'elections',
    'elections',
    'partitions',
    'blocking-disks',
  ],
};

export const attacksProfile: Profile<ConsensusVocabulary> = {
  name: 'attacks',
  description: 'Every kind of fault that Raft must tolerate, and always some that are aimed at its critical moments.',
  sizes: [3, 4, 5, 6],
  faults: GENERAL_FAULTS,
  always: ['attack'],
  attacksWith: AIMED_FAULTS,
  chaos: [25, 60],
};

export const calmProfile: Profile<ConsensusVocabulary> = {
  name: 'calm',
  description: 'No faults at all: a cluster at work.',
  sizes: [3, 5],
  faults: [],
  chaos: [12, 30],
};
