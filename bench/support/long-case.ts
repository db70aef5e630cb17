/** Creates a case of any length, by repeating the faults of a seed. */
import { present } from '../../src/base/assert.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { findProfile } from '../../src/run/plans/profile.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

/** The maximum number of faults in a case. */
const MOST_FAULTS = 10_000;

/** Returns a case that ends after `events` events or slightly earlier. */
export function longCase(seed: number, events: number): Case {
  const profile = present(findProfile(raftSystem, 'default'), 'the profile default');
  const drawn = drawCase(raftSystem, profile, seed, 'end', {});
  const { plan } = drawn;
  const { chaosUs } = plan.phases;
  const rounds = Math.ceil(events / 500);
  const timed = plan.faults.filter((fault) => 'at' in fault);
  const storms = Math.min(rounds, Math.floor(MOST_FAULTS / timed.length));
  const spacingUs = Math.floor((chaosUs * rounds) / storms);
  const faults = Array.from({ length: storms }, (_, storm) =>
    timed.map((fault) => ({ ...fault, at: fault.at + storm * spacingUs })),
  ).flat();
  const phases = { ...plan.phases, chaosUs: chaosUs * rounds };
  return { ...drawn, maxEvents: events, plan: { ...plan, faults, phases } };
}
