/**
 * Chooses the steps that a summary of a long explanation needs. A turning point, such as the election of a
 * leader, stands for the steps that led to it. Of these, the summary only contains faults and turning points
 * that caused it directly.
 */
import { at, unreachable } from '../../base/assert.ts';
import type { StepKind } from './step-kind.ts';

/** The maximum number of steps in a summary. Explanations that are not longer need none. */
export const MOST_SUMMARIZED = 10;

/** Steps that are farther away are not chosen. See `distancesOf`. */
const MOST_DISTANT = 1;

export interface Part {
  readonly kind: StepKind;
  /** The positions of the earlier steps that caused this one. */
  readonly causes: readonly number[];
}

/** Returns the positions of the chosen steps. If there are too many, the latest ones are preferred. */
export function summarized(parts: readonly Part[]): ReadonlySet<number> {
  const distances = distancesOf(parts);
  const rank = (position: number): number => (at(parts, position).kind === 'violation' ? -1 : at(distances, position));
  const isPossible = (position: number): boolean => {
    const { kind } = at(parts, position);
    return rank(position) <= (kind === 'ordinary' || kind === 'timeout' ? 0 : MOST_DISTANT);
  };
  const possible = [...parts.keys()].filter(isPossible);
  possible.sort((one, other) => rank(one) - rank(other) || other - one);
  return new Set(possible.slice(0, MOST_SUMMARIZED));
}

/**
 * Returns for each step its distance from the part of the explanation that is not behind a turning point. The
 * direct causes of the first turning point have the distance 1.
 */
function distancesOf(parts: readonly Part[]): readonly number[] {
  const distances = parts.map(() => Infinity);
  for (const position of [...parts.keys()].reverse()) {
    const { kind, causes } = at(parts, position);
    const known = at(distances, position);
    const distance = kind === 'violation' || known === Infinity ? 0 : known;
    distances[position] = distance;
    for (const cause of causes) distances[cause] = Math.min(at(distances, cause), distanceOfCauses(kind, distance));
  }
  return distances;
}

function distanceOfCauses(kind: StepKind, distance: number): number {
  switch (kind) {
    case 'violation':
    case 'fault':
      return distance;
    case 'turningPoint':
      return distance + 1;
    case 'ordinary':
      return distance === 0 ? 0 : distance + 1;
    case 'timeout':
      return MOST_DISTANT + 1;
    default:
      return unreachable(kind);
  }
}
