/**
 * The profiles of replicated logs: families of random plans for campaigns. The default profile has all faults that
 * the protocol must tolerate. Each of the others concentrates on one part of the protocol, and often reaches
 * situations that the default profile rarely reaches.
 */
import type { Profile } from '../../system-interface/system.ts';
import type { ConsensusVocabulary } from '../vocabulary.ts';
import { profilesBeyondModel } from './profiles/beyond-model.ts';
import { blockingDisksProfile, leasesProfile, readsProfile, sessionsProfile } from './profiles/clients.ts';
import { electionsProfile, interruptionsProfile, partitionsProfile } from './profiles/elections.ts';
import { attacksProfile, calmProfile, defaultProfile } from './profiles/general.ts';
import { membershipProfile, transfersProfile } from './profiles/operator.ts';
import { crashesProfile, snapshotsProfile } from './profiles/storage.ts';

/** The first one is the default. */
export const consensusProfiles: readonly Profile<ConsensusVocabulary>[] = [
  defaultProfile,
  attacksProfile,
  calmProfile,
  membershipProfile,
  readsProfile,
  leasesProfile,
  blockingDisksProfile,
  crashesProfile,
  snapshotsProfile,
  sessionsProfile,
  transfersProfile,
  electionsProfile,
  partitionsProfile,
  interruptionsProfile,
  ...profilesBeyondModel,
];
