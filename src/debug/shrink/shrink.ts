/**
 * The strategy of the shrinker. First it replaces everything that is drawn from the seed with explicit faults
 * and decisions. Then it removes all that is not needed for the violation. If the result is still large, it
 * starts again from other seeds of the same plan.
 */
import type { Case } from '../../run/cases/case-type.ts';
import type { System } from '../../system-interface/system.ts';
import { type Conversation, cutBehind, type FailingCase, tryAny } from './conversation.ts';
import { complications, decisions, faults, nodes, withPlan } from './lenses.ts';
import { beyondCalm, isSmaller } from './measure.ts';
import { shiftedTimes, spreadTimes } from './other-times.ts';
import { leaveOutPairs } from './pairs.ts';
import { NO_VARIANTS, reduce, tryWithVariants, type Variants } from './reduce.ts';
import { thinOut } from './thin-out.ts';
import { tidy } from './tidy.ts';
import { writeOut } from './write-out.ts';

/** A result of at most this size is not improved with other seeds. */
const SMALL = 6;
/**
 * The number of starts with other seeds, the number of seeds that are tried for each start, and the number of
 * seeds that are tried for each removal after it.
 */
const STARTS = 5;
const SEEDS_A_START = 96;
const SEEDS_A_STEP = 64;
/** A run with more events than this takes long. */
const LONG_EVENTS = 1500;
/** With more explicit decisions than this, the plan is simplified first. */
const MANY_DECISIONS = 200;
/** The number of other seeds that are tried for each feature that is removed. */
const SEEDS_A_COMPLICATION = 8;
/** The passes are repeated until nothing more can be removed, but at most this often. */
const MOST_ROUNDS = 8;

/**
 * `from` must show the violation. The result shows it too, and nothing that was tried can be removed from it.
 */
export function* shrinking(from: FailingCase, system: System): Conversation {
  const cut = cutBehind(from);
  let best = yield* shrinkOnce(cut, system);
  const starts = from.testCase.choices.fallback === 'seeded' ? STARTS : 0;
  /** Created on first use, for all starts that find no other seed. */
  let plain: FailingCase | null = null;
  for (let start = 1; start <= starts && beyondCalm(best.testCase) > SMALL; start++) {
    const reseeded = yield* otherDecisions(from, start);
    const world =
      reseeded === null ? (plain ??= yield* shrinkWorld(cut, system)) : yield* shrinkWorld(reseeded, system);
    const other = yield* shrinkOnce(yield* shrinkOverSeeds(world, start, system), system);
    if (isSmaller(other.testCase, best.testCase)) best = other;
  }
  return yield* tidy(best, system);
}

/**
 * Simplifies a plan as far as possible, with other seeds for each step. An explicit run may contain elections
 * that cause each other, so that none can be removed. Another seed may give a run without them. Each start
 * uses different seeds and gets a different result.
 */
function* shrinkOverSeeds(world: FailingCase, start: number, system: System): Conversation {
  const seeds = otherSeeds(SEEDS_A_STEP, start * SEEDS_A_START * STARTS);
  const fewer = yield* reduce(yield* reduce(world, faults, seeds), nodes(system), seeds);
  return yield* reduce(fewer, complications(system), seeds);
}

/**
 * Searches for another seed that shows the violation. Every second start also keeps the part of the plan
 * after the original violation, unless the run is long.
 */
function* otherDecisions(from: FailingCase, start: number): Conversation<FailingCase | null> {
  const { testCase } = from.event > LONG_EVENTS || start % 2 === 1 ? cutBehind(from) : from;
  const seeds = otherSeeds(SEEDS_A_START, (start - 1) * SEEDS_A_START);
  const taken = yield* tryAny('other seeds', seeds.count, (i) => seeds.vary(testCase, i));
  return taken?.failing ?? null;
}

function otherSeeds(count: number, first = 0): Variants {
  return {
    count,
    vary: (testCase, i) =>
      withPlan(testCase, (plan) => ({ ...plan, seed: `${plan.seed.slice(0, 30)}~${first + i + 1}` })),
  };
}

/**
 * Makes the run explicit and shrinks it. If that needs many decisions or is impossible, it first simplifies
 * the plan while decisions are still drawn from the seed.
 */
function* shrinkOnce(from: FailingCase, system: System): Conversation {
  let written = yield* writeOut(from, system);
  let smaller = from;
  if (written === null || Object.keys(written.testCase.choices.overrides).length > MANY_DECISIONS) {
    smaller = yield* shrinkWorld(from, system);
    const rewritten = yield* writeOut(smaller, system);
    if (rewritten !== null && (written === null || isSmaller(rewritten.testCase, written.testCase))) {
      written = rewritten;
    }
  }
  return written === null ? smaller : yield* shrinkEvents(written, system);
}

function* shrinkWorld(from: FailingCase, system: System): Conversation {
  let failing = from;
  const seeds = from.testCase.choices.fallback === 'seeded' ? otherSeeds(SEEDS_A_COMPLICATION) : NO_VARIANTS;
  failing = yield* reduce(failing, complications(system), seeds);
  failing = yield* reduce(failing, faults);
  return yield* reduce(failing, nodes(system));
}

function* shrinkEvents(from: FailingCase, system: System): Conversation {
  let failing = yield* spreadOut(from);
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const { testCase } = failing;
    const variants = round === 0 ? NO_VARIANTS : shiftedTimes(4);
    failing = yield* reduce(failing, decisions, variants);
    failing = yield* reduce(failing, faults, variants);
    failing = yield* reduce(failing, nodes(system), variants);
    failing = yield* reduce(failing, complications(system), variants);
    if (round > 0) failing = yield* leaveOutPairs(failing);
    if (round > 0) failing = yield* thinOut(failing, round);
    if (round > 0 && !isSmaller(failing.testCase, testCase)) break;
  }
  return yield* wakeUp(failing);
}

/** Tries to remove all explicit decisions at once, if necessary with equal gaps between the faults. */
function* spreadOut(from: FailingCase): Conversation {
  const { testCase } = from;
  if (Object.keys(testCase.choices.overrides).length === 0) return from;
  const calm: Case = { ...testCase, choices: { ...testCase.choices, overrides: {} } };
  const taken = yield* tryWithVariants('time between faults', 1, () => calm, spreadTimes);
  return taken?.failing ?? from;
}

/**
 * Replaces the `still` fallback by `calm`, in which timers fire by themselves and need no `fireTimer` faults.
 * The result is used only if it is smaller.
 */
function* wakeUp(failing: FailingCase): Conversation {
  const { testCase } = failing;
  if (testCase.choices.fallback !== 'still') return failing;
  const awake: Case = { ...testCase, choices: { ...testCase.choices, fallback: 'calm' } };
  const silent = withPlan(awake, (plan) => ({
    ...plan,
    faults: plan.faults.filter(({ type }) => type !== 'fireTimer'),
  }));
  const candidates = [silent, awake];
  const variants = {
    count: 8,
    vary: (candidate: Case, i: number): Case =>
      i < 4 ? spreadTimes.vary(candidate, i) : shiftedTimes(4).vary(candidate, i - 4),
  };
  const taken = yield* tryWithVariants('timers', candidates.length, (i) => candidates[i] ?? null, variants);
  if (taken === null) return failing;
  const reduced = yield* reduce(taken.failing, faults);
  return isSmaller(reduced.testCase, testCase) ? reduced : failing;
}
