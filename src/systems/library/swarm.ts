/**
 * Draws random plans for a library: those of `consensus/plans/`, limited to what the library can do. The profiles keep
 * their names and their faults.
 */
import { isPlain } from '../../base/equal.ts';
import type { ConsensusSettings } from '../../consensus/log/settings.ts';
import { typedSettings } from '../../consensus/plans/parse.ts';
import { consensusProfiles } from '../../consensus/plans/profiles.ts';
import { consensusSwarm } from '../../consensus/plans/swarm.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Profile, SystemSwarm } from '../../system-interface/system.ts';
import type { LibraryFeature, RaftLibrary } from './library.ts';
import { fitSettings, hasMembership } from './settings.ts';
import type { Hosted } from './vocabulary.ts';

type Swarm = Partial<SystemSwarm<Hosted>>;
type Definition = Omit<RaftLibrary, 'start'>;

/** Profiles that need a feature. The others are for all libraries. */
const NEEDS: { readonly [profile: string]: (features: readonly LibraryFeature[]) => boolean } = {
  reads: (features) => features.includes('reads'),
  leases: (features) => features.includes('leases') && features.includes('transfer'),
  snapshots: (features) => features.includes('snapshots'),
  transfers: (features) => features.includes('transfer'),
  membership: hasMembership,
};

/** About sessions, or faults that no Raft tolerates. */
const WITHOUT = ['sessions', 'lying-disks', 'lost-disks', 'silent-corruption'];

/** Only these runs show whether a leader returns soon. They are a quarter of all. */
const INTERRUPTIONS = ['interruptions', 'interruptions', 'interruptions', 'interruptions'];

export function libraryProfiles(definition: Definition): readonly Profile<Hosted>[] {
  const { features = [], leaderWithinTimeouts = 0 } = definition;
  const isPossible = (name: string): boolean => !WITHOUT.includes(name) && (NEEDS[name]?.(features) ?? true);
  const promised = leaderWithinTimeouts === 0 ? [] : INTERRUPTIONS;
  return consensusProfiles
    .filter(({ name }) => isPossible(name))
    .map(({ features: _features, ...profile }) => {
      const { mix, swarm } = profile;
      return {
        ...profile,
        ...(mix === undefined ? {} : { mix: [...mix.filter(isPossible), ...promised] }),
        ...(swarm === undefined ? {} : { swarm: limited(swarm, definition) }),
      };
    });
}

export function librarySwarm(definition: Definition): SystemSwarm<Hosted> {
  return { ...consensusSwarm, ...limited(consensusSwarm, definition) };
}

/** Limits the functions that a swarm has. Without membership changes, all nodes of a plan are voters from the start. */
function limited(swarm: Swarm, definition: Definition): Swarm {
  const does = operatorOf(definition);
  return {
    ...swarm,
    ...(hasMembership(definition.features ?? [])
      ? {}
      : { nodes: (_stream, size) => Array.from({ length: size }, (_, i) => i + 1) }),
    ...(swarm.settings === undefined
      ? {}
      : {
          settings: (stream, pace, nodes, size) =>
            fitted(swarm.settings?.(stream, pace, nodes, size) ?? null, definition),
        }),
    ...(swarm.mix === undefined
      ? {}
      : {
          mix: (stream, nodes, size, settings) =>
            limitMix(swarm.mix?.(stream, nodes, size, settings) ?? null, nodes, settings, definition),
        }),
    ...(does.length > 0 ? {} : { operator: () => null }),
  };
}

function fitted(drawn: Json, definition: Definition): Json {
  const settings = typedSettings(drawn);
  return settings === null ? drawn : { ...fitSettings(settings, definition) };
}

/** What an operator can do with the library. */
function operatorOf({ features = [] }: Definition): readonly string[] {
  return [
    ...(features.includes('transfer') ? ['transfer'] : []),
    ...(features.includes('snapshots') ? ['snapshot'] : []),
    ...(hasMembership(features) ? ['add-learner', 'promote-learner', 'add-voter', 'remove-voter'] : []),
    ...(features.includes('joint-changes') ? ['replace-voter', 'change-voters'] : []),
  ];
}

/** Of the drawn intentions, those that are possible, or all possible ones if there are none. */
function limitOperator(drawn: Json | undefined, nodes: readonly number[], definition: Definition): Json {
  const possible = operatorOf(definition);
  if (possible.length === 0) return null;
  if (!hasMembership(definition.features ?? []) || !isPlain(drawn)) return { voters: nodes, does: possible };
  const { voters = nodes, does } = drawn;
  const chosen = Array.isArray(does) ? does.filter((each) => possible.includes(String(each))) : [];
  return { voters, does: chosen.length === 0 ? possible : chosen };
}

function limitMix(
  mix: Json,
  nodes: readonly number[],
  { leaseReads }: ConsensusSettings,
  definition: Definition,
): Json {
  const { features = [] } = definition;
  const drawn = isPlain(mix) ? mix : {};
  const reads = Array.isArray(drawn['reads']) ? drawn['reads'] : [];
  const canRead = features.includes('reads') || features.includes('leases');
  // A library confirms either all reads by a lease, or none.
  const ways = leaseReads ? ['log', 'lease'] : ['log', 'readIndex', 'follower'];
  const possible = reads.filter((way) => way === 'log' || (canRead && ways.some((each) => each === way)));
  return {
    ...drawn,
    sessions: false,
    reads: possible.length === 0 ? ['log'] : possible,
    operator: limitOperator(drawn['operator'], nodes, definition),
  };
}
