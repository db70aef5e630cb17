/** The profiles that concentrate on what nodes store: crashes around writes, and snapshots. */
import type { Profile } from '../../../system-interface/system.ts';
import { drawAttacksOf } from '../../attacks/attacks.ts';
import {
  leaderCrash,
  powerLoss,
  slowLeader,
  truncationCrash,
  voterCrash,
  writeCrash,
} from '../../attacks/crash-attacks.ts';
import { duel } from '../../attacks/election-attacks.ts';
import { laggardCrash, laggards, snapshotCrash } from '../../attacks/snapshot-attacks.ts';
import type { ConsensusVocabulary } from '../../vocabulary.ts';
import { drawSettings, paceAround } from '../swarm.ts';

export const crashesProfile: Profile<ConsensusVocabulary> = {
  name: 'crashes',
  description:
    'Power that fails around the moments at which something is promised, with slow disks and quick restarts.',
  sizes: [3, 3, 4, 5],
  faults: [
    'rolling-restart',
    'pause',
    'partition',
    'one-way-cut',
    'clog',
    'fire-timer',
    'loss',
    'duplication',
    'heavy-tail',
    'stalled-disk',
    'full-disk',
    'sync-error',
    'lost-write',
    'blocking-disk',
  ],
  rarely: ['bit-rot'],
  always: ['attack', 'crash', 'slow-disk', 'torn-write'],
  attacksWith: ['crash', 'partition', 'slow-disk', 'fire-timer'],
  chaos: [25, 60],
  swarm: {
    attacks: drawAttacksOf([
      voterCrash,
      voterCrash,
      voterCrash,
      powerLoss,
      powerLoss,
      slowLeader,
      slowLeader,
      leaderCrash,
      writeCrash,
      writeCrash,
      snapshotCrash,
      duel,
      truncationCrash,
      truncationCrash,
    ]),
  },
};

export const snapshotsProfile: Profile<ConsensusVocabulary> = {
  name: 'snapshots',
  description:
    'Logs that are compacted all the time, followers that lack what was compacted, ' +
    'and chunks that are doubled, late or lost in a crash.',
  sizes: [3, 3, 4, 5],
  faults: ['crash', 'pause', 'partition', 'one-way-cut', 'clog', 'slow-disk', 'fire-timer', 'torn-write'],
  always: ['attack', 'loss', 'duplication', 'heavy-tail'],
  attacksWith: ['crash', 'partition'],
  chaos: [12, 40],
  swarm: {
    settings: (stream, pace, nodes, size) => ({
      ...drawSettings(stream, pace, nodes, size),
      snapshotEntries: stream.pick([1, 1, 1, 4]),
      snapshotChunkBytes: stream.pick([1, 100_000, 100_000, 100_000]),
    }),
    // The log grows so fast that a message is outdated if it is late by one or two hops.
    workload: (stream, usual, { oneWayUs, syncUs }) => {
      const roundUs = 2 * oneWayUs + syncUs;
      return { ...usual, clients: stream.between(2, 6), loop: 'closed', pace: paceAround(roundUs) };
    },
    attacks: drawAttacksOf([
      laggards,
      laggards,
      laggards,
      laggards,
      laggards,
      laggardCrash,
      laggardCrash,
      laggardCrash,
      snapshotCrash,
      writeCrash,
    ]),
  },
};
