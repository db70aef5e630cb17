/** Creates continuations of a run: the same run up to an event, with different random decisions after it. */
import type { Case } from '../../run/cases/case-type.ts';
import { reseededFrom } from '../../run/reseed.ts';

/** Every event gets the same seeds. */
export function continuations(testCase: Case, event: number, runs: number): readonly Case[] {
  return Array.from({ length: runs }, (_each, i) => reseededFrom(testCase, event, `bisect/${i + 1}`));
}
