/**
 * Runs a case. A run is a pure function of its case: the case is the only input, and the outcome is the only
 * result.
 */
import { assert, AssertionError } from '../base/assert.ts';
import type { Violation } from '../facts/checker.ts';
import type { Measure } from '../facts/measure.ts';
import { reaches } from '../facts/severity.ts';
import { CalmChoices } from '../kernel/calm-choices.ts';
import type { Choices } from '../kernel/choices.ts';
import { drive } from '../kernel/drive.ts';
import { scriptedChoices } from '../kernel/named-choices.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import type { Plan } from '../kernel/plan.ts';
import { SeededChoices } from '../kernel/seeded-choices.ts';
import { Simulator } from '../kernel/simulator.ts';
import type { NodeId, Protocol } from '../protocol.ts';
import type { Inspection, System } from '../system-interface/system.ts';
import { findVariant } from '../system-interface/variants.ts';
import type { Case, ChoiceTable, StopAt } from './cases/case-type.ts';
import { EndlessLoop } from './time-limit.ts';

export interface Outcome {
  readonly verdict: 'passed' | 'violated' | 'unknown';
  /** The first violation of each checker until the run stopped, in the order of events. */
  readonly violations: readonly Violation[];
  /**
   * Why the verdict is unknown: the run reached its limit of events, or a checker gave up. Null for other
   * verdicts.
   */
  readonly unknown: string | null;
  /** 16 hexadecimal digits. The digest covers every event, effect, message and random decision. */
  readonly digest: string;
  readonly events: number;
  readonly virtualUs: number;
  /** How often the run reached each `sometimes` goal. */
  readonly goals: { readonly [goal: string]: number };
  /** What the system itself measures in a run. Absent if it measures nothing. */
  readonly measures?: readonly Measure[];
  /** How often the plan's mutant made a difference. Absent: there is no mutant, or its system does not count this. */
  readonly tookEffect?: number;
}

/** A run in progress. `run` drives it to its end, and a script drives it step by step. */
export interface Running {
  readonly plan: Plan;
  readonly simulator: Simulator;
  readonly protocol: Protocol;
  readonly inspection: Inspection;
  /** How often the plan's mutant has made a difference so far. Absent: this is not counted. */
  readonly tookEffect?: () => number;
}

/** Creates an observer for a single run, for example for traces, coverage or dumps. */
export type Watcher = (moment: Moment, inspection: Inspection) => Observer;

/**
 * Runs a case. The case must come from `parseCase` or from this program. `watchers` observe the run and
 * change nothing. If a node throws, this is reported as a violation.
 */
export function run(testCase: Case, system: System, watchers: readonly Watcher[] = []): Outcome {
  const running = prepare(testCase, system, makeChoices(testCase.plan, testCase.choices), watchers);
  let thrown: Violation | null = null;
  try {
    driveToEnd(running, testCase.stopAt, system);
  } catch (error) {
    thrown = violationOf(error, running.simulator);
  }
  return outcomeOf(running, thrown, testCase.maxEvents);
}

/** This many events take a fraction of a second, unless one of them never ends. */
const EVENTS_WITHIN_LIMIT = 10_000;

function driveToEnd(
  { simulator, protocol, inspection: { violations } }: Running,
  stopAt: StopAt,
  system: System,
): void {
  const { moment } = simulator;
  const isOver = (): boolean => stopAt !== 'end' && reaches(violations, stopAt);
  let pauseAt = 0;
  const stops = (): boolean => moment.event >= pauseAt || (violations.length > 0 && isOver());
  const part = (): void => {
    drive(simulator, protocol, Infinity, stops);
  };
  do {
    pauseAt = moment.event + EVENTS_WITHIN_LIMIT;
    if (system.limitTime === undefined) part();
    else system.limitTime(part);
  } while (moment.event >= pauseAt && !isOver());
  simulator.finish(false);
}

/** Creates a run and stops before its first event. */
export function prepare(testCase: Case, system: System, choices: Choices, watchers: readonly Watcher[]): Running {
  const mutant = testCase.plan.mutant === undefined ? undefined : findVariant(system, testCase.plan.mutant);
  assert(testCase.plan.mutant === undefined || mutant !== undefined, 'no such mutant', testCase.plan.mutant);
  const settings = system.parseSettings(testCase.plan.settings);
  assert(settings.ok, 'settings do not fit the system', testCase.plan.settings);
  const workload = system.workload(testCase.plan.workload.mix, settings.value);
  assert(workload.ok, 'the mix does not fit the system', testCase.plan.workload.mix);
  const effective = mutant?.settings?.(settings.value) ?? settings.value;
  let tookEffect = 0;
  const counted = mutant?.counted?.(() => {
    tookEffect++;
  });
  const subject = {
    protocol: counted ?? mutant?.protocol ?? system.protocol,
    workload: workload.value,
    points: system.points,
    settings: effective,
    services: system.services?.(effective) ?? [],
    journals: parseJournals(testCase.plan, system),
    corrupt: (record: unknown, ordinal: number): unknown => system.corrupt?.(record, ordinal) ?? null,
  };
  let inspection: Inspection | undefined;
  const simulator = new Simulator(
    testCase.plan,
    subject,
    choices,
    (moment) => {
      const made = system.inspect(effective, moment);
      inspection = made;
      return [made.observer, ...watchers.map((watcher) => watcher(moment, made))];
    },
    testCase.choices.reseed,
    testCase.maxEvents,
  );
  assert(inspection !== undefined, 'a simulator makes its observers at once');
  return {
    plan: testCase.plan,
    simulator,
    protocol: subject.protocol,
    inspection,
    ...(counted === undefined ? {} : { tookEffect: () => tookEffect }),
  };
}

function parseJournals(plan: Plan, system: System): ReadonlyMap<NodeId, readonly unknown[]> {
  const journals = new Map<NodeId, readonly unknown[]>();
  for (const [node, records] of Object.entries(plan.initial ?? {})) {
    const parsed = system.parseJournal(records, plan.nodes);
    assert(parsed.ok, 'a journal does not fit the system: node, what', node, parsed);
    journals.set(Number(node), parsed.value);
  }
  return journals;
}

export function makeChoices(plan: Plan, table: ChoiceTable): Choices {
  const fallback =
    table.fallback === 'seeded'
      ? new SeededChoices(plan.seed)
      : new CalmChoices(plan.nodes, table.fallback === 'still');
  return Object.keys(table.overrides).length === 0 ? fallback : scriptedChoices(table.overrides, fallback);
}

/**
 * Summarises a run that has ended. `thrown` is the violation for an error that ended it, if there was one.
 */
export function outcomeOf(running: Running, thrown: Violation | null, maxEvents: number): Outcome {
  const { simulator, inspection } = running;
  const violations = thrown === null ? inspection.violations : [...inspection.violations, thrown];
  const { event, nowUs } = simulator.moment;
  const unknown = whyUnknown(inspection, event, maxEvents);
  return {
    verdict: violations.length > 0 ? 'violated' : unknown === null ? 'passed' : 'unknown',
    violations,
    unknown: violations.length > 0 ? null : unknown,
    digest: simulator.digest(),
    events: event,
    virtualUs: nowUs,
    goals: inspection.goals(),
    ...(inspection.measures === undefined ? {} : { measures: wholeNumbers(inspection.measures()) }),
    ...(running.tookEffect === undefined ? {} : { tookEffect: running.tookEffect() }),
  };
}

/**
 * Checks the measures of a system, which may come from a user. They must be whole numbers, because sums of
 * fractions depend on the order of addition.
 */
function wholeNumbers(measures: readonly Measure[]): readonly Measure[] {
  for (const { name, value } of measures) {
    assert(Number.isSafeInteger(value) && value >= 0, 'a system measures whole numbers from 0', name, value);
  }
  return measures;
}

/**
 * Converts a thrown error into a violation: by the node that was acting, or otherwise by the rest of the
 * system. An error can have a member `source`, which names the rule that was broken.
 */
export function violationOf(error: unknown, { acting, moment }: Simulator): Violation {
  const kind =
    error instanceof AssertionError
      ? `${error.name}: ${error.condition}`
      : error instanceof Error
        ? error.name
        : 'unknown';
  const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  // An endless loop has no place in the code that could be shown.
  const when = error instanceof EndlessLoop ? ` (at ${moment.nowUs / 1000} ms of virtual time)` : '';
  const clause = acting === null ? 'world-threw' : 'node-threw';
  return {
    checker: 'no-exception',
    class: 'outcome',
    clause,
    signature: `no-exception/${clause}[${kind}]`,
    message:
      acting === null
        ? `The workload, an observer or the world itself threw ${what}`
        : `Node ${acting} threw ${what}${when}`,
    source:
      error instanceof Error && 'source' in error
        ? String(error.source)
        : 'docs/reference/api/systems.md: a node answers every event with effects',
    node: acting,
    event: moment.event,
    timeUs: moment.nowUs,
  };
}

function whyUnknown(inspection: Inspection, events: number, maxEvents: number): string | null {
  const [first] = inspection.unknowns;
  if (first !== undefined) return `${first.checker} gave up at event ${first.event}: ${first.reason}`;
  return events >= maxEvents ? `the run reached its bound of ${maxEvents} events` : null;
}
