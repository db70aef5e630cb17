/** Raft's mutants, in the form that the rest of the program uses. */
import type { LeftOut, Mutant, Variant } from '../../system-interface/system.ts';
import { clientMutants } from './mutants/client-mutants.ts';
import { electionMutants } from './mutants/election-mutants.ts';
import { journalMutants } from './mutants/journal-mutants.ts';
import { lateMessageMutants } from './mutants/late-message-mutants.ts';
import { membershipMutants } from './mutants/membership-mutants.ts';
import { pipelineMutants } from './mutants/pipeline-mutants.ts';
import { type RaftVariant, variantProtocol } from './mutants/raft-variant.ts';
import { replicationMutants } from './mutants/replication-mutants.ts';
import { silenceMutants } from './mutants/silence-mutants.ts';
import { snapshotMutants } from './mutants/snapshot-mutants.ts';
import type { Raft } from './node/state.ts';

export const raftMutants: readonly Mutant<Raft>[] = [
  ...electionMutants,
  ...replicationMutants,
  ...pipelineMutants,
  ...membershipMutants,
  ...snapshotMutants,
  ...journalMutants,
  ...clientMutants,
  ...silenceMutants,
  ...lateMessageMutants,
].map((mutant) => ({ ...variantOf(mutant), area: mutant.area, difficulty: mutant.difficulty }));

export const raftLeftOut: readonly LeftOut[] = [
  {
    id: 'quorum-cache',
    reason:
      'there is no such cache in this Raft: a leader counts what each voter has stored every time it needs a quorum',
  },
];

/** Adds the protocol of a variant, and turns its settings into a function. */
export function variantOf({ settings, ...variant }: RaftVariant): Variant<Raft> {
  return {
    ...variant,
    protocol: variantProtocol(variant),
    counted: (tookEffect) => variantProtocol(variant, tookEffect),
    ...(settings === undefined ? {} : { settings: (usual) => ({ ...usual, ...settings }) }),
  };
}
