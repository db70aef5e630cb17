/**
 * A fast-check arbitrary that generates plans for property tests. It draws plans from a seed like a campaign,
 * and shrinks them like `whitewater shrink`. The property decides what to do with a plan, for example
 * `runPlan` or `toSurvive`.
 */
import { Arbitrary, type Random, Stream, toStringMethod, Value } from 'fast-check';
import { assert } from '../base/assert.ts';
import { type Place, simpler, START } from '../debug/shrink/one-by-one.ts';
import { shrinkCase } from '../debug/shrink/shrink-case.ts';
import { formatCase } from '../run/cases/case.ts';
import { LIMITS } from '../run/cases/case-schema.ts';
import type { StopAt } from '../run/cases/case-type.ts';
import type { Case } from '../run/cases/case-type.ts';
import { findProfile } from '../run/plans/profile.ts';
import { drawPlan, type SwarmOptions } from '../run/plans/swarm.ts';
import { run } from '../run/run.ts';
import { meant } from '../run/target.ts';
import { checkMutant, parseSubject, planCase, planOf, TEST_STOP_AT, type TestPlan } from '../run/test-plan.ts';
import { suggestion } from '../system-interface/nearest.ts';
import type { Profile, System } from '../system-interface/system.ts';
import { raftSystem } from '../systems/raft/system.ts';

export interface PlanOptions {
  /** The system under test. Default: Raft. */
  readonly system?: System;
  /** The name of the profile to draw plans from. Default: the first profile of the system. */
  readonly profile?: string;
  /** The number of nodes that a cluster starts with, from 1 to 15. Default: drawn for each plan. */
  readonly nodes?: number;
  /** The name of a mutant, which plants a known bug in every plan. */
  readonly mutant?: string;
  /** The class of violations to shrink to. It should be the same as in the property. Default: `outcome`. */
  readonly stopAt?: StopAt;
  /** The maximum number of cases to try while shrinking one violation. Default: 20,000. */
  readonly mostAttempts?: number;
}

/**
 * Creates an arbitrary for plans. If a plan fails with a violation, the arbitrary itself searches for the
 * smallest plan with the same violation, and passes only the result to the property. If a property fails for
 * another reason, it receives simpler plans one by one. Throws if an option is invalid.
 */
export function plan(options: PlanOptions = {}): Arbitrary<TestPlan> {
  const { system = raftSystem, profile: name, nodes, mutant } = options;
  const { stopAt = TEST_STOP_AT, mostAttempts = 20_000 } = options;
  const profile = findProfile(system, name);
  const hint =
    profile === undefined
      ? suggestion(
          name ?? '',
          system.profiles.map((known) => known.name),
        )
      : null;
  assert(profile !== undefined, `${system.name} has no such profile`, name, hint);
  if (mutant !== undefined) checkMutant(system, mutant);
  const isCount = nodes === undefined || (Number.isInteger(nodes) && nodes >= 1 && nodes <= LIMITS.initialMembers);
  assert(isCount, `nodes must be a whole number from 1 to ${LIMITS.initialMembers}`, nodes);
  const swarm = { ...(mutant === undefined ? {} : { mutant }), ...(nodes === undefined ? {} : { nodes }) };
  return new PlanArbitrary({ system, profile, swarm, stopAt, mostAttempts });
}

interface Drawing {
  readonly system: System;
  readonly profile: Profile;
  readonly swarm: SwarmOptions;
  readonly stopAt: StopAt;
  readonly mostAttempts: number;
}

/** The largest seed. Every seed up to this one is also valid for `whitewater campaign` and `replay`. */
const MOST_SEED = 0x7fff_ffff;
/** The context of a plan that is completely shrunk, so that fast-check does not ask for simpler ones. */
const SHRUNK = 'shrunk';

/** A class, because fast-check accepts only subclasses of `Arbitrary`. */
class PlanArbitrary extends Arbitrary<TestPlan> {
  private readonly drawing: Drawing;

  constructor(drawing: Drawing) {
    super();
    this.drawing = drawing;
  }

  /** Ignores the bias of fast-check towards small values, because small seeds do not give simpler plans. */
  override generate(random: Random): Value<TestPlan> {
    const { system, profile, swarm } = this.drawing;
    return this.held(drawPlan(system, profile, random.nextInt(0, MOST_SEED), swarm), undefined);
  }

  /** Accepts plans that fast-check did not generate: plans of saved cases, given as examples. */
  override canShrinkWithoutContext(value: unknown): value is TestPlan {
    const isCase = typeof value === 'object' && value !== null && 'plan' in value;
    return !isCase && parseSubject(value, { system: this.drawing.system }).ok;
  }

  override shrink(value: TestPlan, context: unknown): Stream<Value<TestPlan>> {
    return new Stream(this.simplerThan(value, context));
  }

  private *simplerThan(value: TestPlan, context: unknown): Generator<Value<TestPlan>> {
    if (context === SHRUNK) return;
    const { system, stopAt } = this.drawing;
    const testCase = planCase(value, stopAt);
    if (!isPlace(context)) {
      const shrunk = this.shrunk(value);
      if (shrunk === 'unknown') return;
      if (shrunk !== null) yield shrunk;
    }
    for (const { testCase: next, place } of simpler(testCase, system, isPlace(context) ? context : START)) {
      yield this.held(planOf(next), place);
    }
  }

  /**
   * Returns the smallest plan with the same violation, or null if there is no violation or no smaller plan.
   * Returns 'unknown' if the run ended without a verdict; such plans are not shrunk.
   */
  private shrunk(value: TestPlan): Value<TestPlan> | 'unknown' | null {
    const { system, stopAt, mostAttempts } = this.drawing;
    const testCase = planCase(value, stopAt);
    const outcome = run(testCase, system);
    if (outcome.verdict === 'unknown') return outcome.verdict;
    const violation = meant(outcome.violations, stopAt);
    if (violation === undefined) return null;
    // Each run ends at the first violation of this class.
    const aimed: Case = { ...testCase, stopAt: stopAt === 'end' ? stopAt : violation.class };
    const {
      case: smallest,
      attempts,
      complete,
    } = shrinkCase({ violation, testCase: aimed, outcome }, system, mostAttempts);
    if (smallest === null) return null;
    const remark = complete ? '' : `(shrinking reached its bound of ${attempts} attempts: mostAttempts)\n`;
    const shrunk = planOf(smallest);
    const isSame = formatCase(planCase(shrunk, stopAt)) === formatCase(testCase);
    return isSame ? null : this.held(shrunk, SHRUNK, remark);
  }

  /** Wraps a plan for fast-check. Error messages show it as a case that can be saved and replayed. */
  private held(drawn: TestPlan, context: Place | typeof SHRUNK | undefined, remark = ''): Value<TestPlan> {
    const value = { ...drawn };
    const text = (): string => `${remark}${formatCase(planCase(drawn, this.drawing.stopAt))}`;
    Object.defineProperty(value, toStringMethod, { value: text, enumerable: false });
    return new Value(value, context);
  }
}

function isPlace(context: unknown): context is Place {
  return typeof context === 'object' && context !== null && 'pass' in context && 'size' in context;
}
