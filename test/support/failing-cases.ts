// Seeds that show a mutant. They are searched for, so that tests do not depend on what a certain seed draws.

import type { Case, StopAt } from '../../src/run/cases/case-type.ts';
import { findProfile } from '../../src/run/plans/profile.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { run } from '../../src/run/run.ts';
import { meant } from '../../src/run/target.ts';
import type { System } from '../../src/system-interface/system.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

export interface Wanted {
  readonly mutant: string;
  /** The violation that ends the run must be reported by this checker. Absent: by any. */
  readonly checker?: string;
  readonly profile?: string;
  readonly nodes?: number;
  readonly stopAt?: StopAt;
  readonly system?: System;
}

/** A node votes twice. */
export const DOUBLE_VOTE: Wanted = { mutant: 'vote-not-persisted', checker: 'one-vote-per-term' };

/** The rarer one of the two signatures of this mutant. Most seeds show the other one. */
export const RARE_SIGNATURE: Wanted = { mutant: 'commit-prior-term', checker: 'configuration', stopAt: 'rule' };

const MOST_SEEDS = 5000;

/** The first seeds whose runs show the mutant in this way. */
export function failingSeeds(wanted: Wanted, count = 1): readonly number[] {
  const { mutant, checker, profile, nodes, stopAt = 'outcome', system = raftSystem } = wanted;
  const drawn = findProfile(system, profile);
  if (drawn === undefined) throw new Error('no such profile');
  const found: number[] = [];
  for (let seed = 0; seed < MOST_SEEDS && found.length < count; seed++) {
    const { violations } = run(
      drawCase(system, drawn, seed, stopAt, { mutant, ...(nodes === undefined ? {} : { nodes }) }),
      system,
    );
    const first = meant(violations, stopAt);
    if (first !== undefined && (checker === undefined || first.checker === checker)) found.push(seed);
  }
  if (found.length < count) throw new Error(`no seed shows ${mutant}`);
  return found;
}

export function failingSeed(wanted: Wanted): number {
  return failingSeeds(wanted)[0] ?? 0;
}

export function failingCases(wanted: Wanted, count = 1): readonly Case[] {
  const { mutant, profile, stopAt = 'outcome', system = raftSystem } = wanted;
  const drawn = findProfile(system, profile);
  if (drawn === undefined) throw new Error('no such profile');
  return failingSeeds(wanted, count).map((seed) => drawCase(system, drawn, seed, stopAt, { mutant }));
}
