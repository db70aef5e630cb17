/**
 * Decides whether the runs of a profile can show a mutant at all. If they cannot, a search that fails says
 * nothing about the checkers.
 */
import type { Needs, Profile } from '../../system-interface/system.ts';
import { enumerated } from '../../system-interface/words.ts';

/**
 * Returns why no run of this profile, with this number of nodes, can meet these needs. Returns null if some
 * run can.
 */
export function whyUnreachable(needs: Needs | undefined, profile: Profile, nodes?: number): string | null {
  const { faults, features, sizes } = needs ?? {};
  const kinds = [...profile.faults, ...(profile.rarely ?? []), ...(profile.always ?? [])];
  const strikes = kinds.includes('attack') ? [...kinds, ...(profile.attacksWith ?? [])] : kinds;
  if (faults !== undefined && !faults.some((kind) => strikes.includes(kind))) {
    return `it needs ${enumerated([...new Set(faults)], 'or')}, which the profile ${profile.name} does not include`;
  }
  const lacking = (features ?? []).filter((feature) => profile.features?.includes(feature) === false);
  if (lacking.length > 0) {
    return `it needs ${enumerated([...new Set(lacking)], 'and')}, which the profile ${profile.name} does not use`;
  }
  const drawn = nodes === undefined ? profile.sizes : [nodes];
  if (sizes !== undefined && !sizes.some((size) => drawn.includes(size))) {
    const which =
      nodes === undefined
        ? `the profile ${profile.name} has ${enumerated([...new Set(drawn)], 'or')}`
        : `there are ${nodes}`;
    return `it needs ${enumerated([...new Set(sizes)], 'or')} nodes, but ${which}`;
  }
  return null;
}
