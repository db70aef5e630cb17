/** Finds the profile that a request or a seed uses. */
import { present } from '../../base/assert.ts';
import { Stream } from '../../base/random.ts';
import type { Profile, System } from '../../system-interface/system.ts';

/** Returns the system's profile of this name, or its first profile if no name is given. */
export function findProfile(system: System, name: string | undefined): Profile | undefined {
  return name === undefined ? system.profiles[0] : system.profiles.find((profile) => profile.name === name);
}

/**
 * The profile that a seed uses: one of those that `profile` mixes. If the number of nodes is given, profiles without
 * clusters of this size are not used.
 */
export function profileOfSeed(system: System, profile: Profile, seed: number, nodes: number | undefined): Profile {
  if (profile.mix === undefined) return profile;
  const name = new Stream(`swarm/${profile.name}/${seed}/mix`).pick(profile.mix);
  const chosen = present(findProfile(system, name), 'a profile mixes profiles of its own system');
  return nodes === undefined || chosen.sizes.includes(nodes) ? chosen : profile;
}
