/** What a run can use in addition to elections and replication. Profiles offer these, and mutants need them. */
export const consensusFeatures = [
  'membership',
  'learners',
  'transfer',
  'snapshots',
  'sessions',
  'reads',
  'leases',
  'preVote',
  'checkQuorum',
] as const;

export type ConsensusFeature = (typeof consensusFeatures)[number];

/** All features except these. */
export function featuresExcept(...omitted: readonly ConsensusFeature[]): readonly ConsensusFeature[] {
  return consensusFeatures.filter((feature) => !omitted.includes(feature));
}
