/** Checks the names that select a run against a system. An unknown name leads to an error with a suggestion. */
import { type WhitewaterError, usageError } from '../io/exit.ts';
import type { StopAt } from '../run/cases/case-type.ts';
import { findProfile } from '../run/plans/profile.ts';
import type { SwarmOptions } from '../run/plans/swarm.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { FixedValues, Profile, System } from '../system-interface/system.ts';
import { findVariant, variantsOf } from '../system-interface/variants.ts';

export const STOP_AT = ['rule', 'outcome', 'client', 'end'] as const satisfies readonly StopAt[];
/** The default for `--stop-at`. */
export const DEFAULT_STOP_AT: StopAt = 'rule';

export function checkMutant(system: System, id: string | undefined, option = '--break'): void {
  if (id === undefined || findVariant(system, id) !== undefined) return;
  throw unknownName(
    option,
    id,
    `mutant of ${system.name}`,
    variantsOf(system).map((variant) => variant.id),
  );
}

/** Throws if the system has no such checker. Systems that do not list their checkers accept any name. */
export function checkChecker({ name, checkers }: System, checker: string | undefined): void {
  if (checker === undefined || checkers === undefined || checkers.some((known) => known.name === checker)) return;
  throw unknownName(
    '--checker',
    checker,
    `checker of ${name}`,
    checkers.map((known) => known.name),
  );
}

export function profileOf(system: System, name: string | undefined): Profile {
  const profile = findProfile(system, name);
  if (profile !== undefined) return profile;
  throw unknownName(
    '--profile',
    name ?? '',
    `profile of ${system.name}`,
    system.profiles.map((known) => known.name),
  );
}

/** Combines the options that restrict which plans are drawn. */
export function swarmOptions(mutant: string | undefined, nodes: number | undefined, fixed?: FixedValues): SwarmOptions {
  return {
    ...(mutant === undefined ? {} : { mutant }),
    ...(nodes === undefined ? {} : { nodes }),
    ...(fixed === undefined ? {} : { fixed }),
  };
}

export function unknownName(option: string, name: string, what: string, known: readonly string[]): WhitewaterError {
  return usageError(`${option} ${name}: no such ${what}; ${suggestion(name, known)}`);
}
