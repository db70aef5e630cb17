/**
 * Controls a simulator for a script: injects faults, lets time pass, and records everything as a case. This
 * file does not depend on Raft.
 *
 * A replay of the case must give the same run. In a case, a timed fault occurs after all events that are due
 * at or before its time, and its immediate consequences come before the next fault of the same time. So a
 * script acts only at the end of a microsecond, and the immediate consequences of each action are processed
 * before the next one.
 */
import { assert } from '../../base/assert.ts';
import type { Violation } from '../../facts/checker.ts';
import { CalmChoices } from '../../kernel/calm-choices.ts';
import { drive } from '../../kernel/drive.ts';
import { choicesFrom } from '../../kernel/named-choices.ts';
import type { Envelope } from '../../kernel/network.ts';
import type { Observer } from '../../kernel/observer.ts';
import type { Fault, FaultAction, Plan } from '../../kernel/plan.ts';
import type { Json, Phases } from '../../kernel/plan-parts.ts';
import type { Micros, RequestId } from '../../protocol.ts';
import type { Case } from '../../run/cases/case-type.ts';
import { expecting } from '../../run/cases/expecting.ts';
import { type Outcome, outcomeOf, prepare, type Running, violationOf, type Watcher } from '../../run/run.ts';
import { programVersion } from '../../run/version.ts';
import type { System } from '../../system-interface/system.ts';

/** The maximum number of events in a script. One that needs more probably runs in a circle. */
const MAX_EVENTS = 1_000_000;

/** The results of decisions that have not been made yet, by their names (`src/kernel/decisions/`). */
export type Decisions = { readonly [decision: string]: Json };

/** Ends a script early: a check failed, a node threw an error, or there were too many events. */
export class ScriptEnded extends Error {}

export class Script {
  private readonly plan: Plan;
  private readonly running: Running;
  private readonly faults: Fault[] = [];
  private readonly overrides: Map<string, Json>;
  private readonly isStill: boolean;
  private timeUs: Micros = 0;
  /** The phases of the plan after `recover`, which ends the run. Null before. */
  private phases: Phases | null = null;
  private settled = false;
  private thrown: Violation | null = null;

  /**
   * The nodes start at the first call of `advance`, even if it is `advance(0)`. The plan can contain only
   * triggered faults, because timed faults are actions of the script. If `isStill` is true, timers with a
   * random delay do not expire by themselves (`ChoiceTable.fallback`).
   */
  constructor(plan: Plan, system: System, watchers: readonly Watcher[], decisions: Decisions, isStill: boolean) {
    assert(
      plan.faults.every((fault) => 'when' in fault),
      'timed faults must be actions of the script',
    );
    this.overrides = new Map(Object.entries(decisions));
    this.isStill = isStill;
    const choices = choicesFrom(this.overrides, new CalmChoices(plan.nodes, isStill));
    this.plan = plan;
    const endless: Plan = { ...plan, phases: { chaosUs: Infinity, calmUs: 0 } };
    // The simulator asks the observers in this order, and stops at the first one that has not settled. So if
    // it asks the last one, all others have settled.
    const last: Observer = { settled: () => (this.settled = true) };
    this.running = prepare(this.caseOf(endless), system, choices, [...watchers, () => last]);
  }

  /** The current time of the script, which is at or after the last event. */
  get nowUs(): Micros {
    return this.timeUs;
  }

  /** The messages in flight by name, in the order in which they were sent. */
  get inFlight(): ReadonlyMap<string, Envelope> {
    return this.running.simulator.inFlight;
  }

  get upcomingRequest(): RequestId {
    return this.running.simulator.upcomingRequest;
  }

  get violations(): readonly Violation[] {
    const { violations } = this.running.inspection;
    return this.thrown === null ? violations : [...violations, this.thrown];
  }

  /** Injects a fault, and processes everything that follows from it in the same microsecond. */
  act(action: FaultAction): void {
    this.assertGoing();
    // `at` must come first, as in drawn plans: the digest of a fault depends on the order of its members.
    const fault = { at: this.timeUs, ...action };
    this.guarded(() => {
      this.running.simulator.act(fault, fault.at);
    });
    this.faults.push(fault);
    this.advance(0);
  }

  /**
   * Sets the result of a decision, such as `disk/1/crash/1/survivors`. The decision must not have been made
   * yet. Otherwise, the recorded case would replay as a different run.
   */
  decide(decision: string, value: Json): void {
    this.overrides.set(decision, value);
  }

  advance(us: Micros): void {
    assert(Number.isSafeInteger(us) && us >= 0, 'a duration must be a whole number of microseconds', us);
    this.assertGoing();
    this.drive(this.timeUs + us, () => false);
    this.timeUs += us;
  }

  /**
   * Lets time pass until the condition holds at the end of a microsecond. Returns false if this does not
   * happen within `withinUs`.
   */
  until(condition: () => boolean, withinUs: Micros): boolean {
    this.assertGoing();
    const endUs = this.timeUs + withinUs;
    for (;;) {
      if (condition()) return true;
      this.drive(endUs, condition);
      const { nowUs } = this.running.simulator.moment;
      if (!condition()) break;
      // Later events of the same microsecond can make the condition false again, so they are processed first.
      this.timeUs = Math.max(this.timeUs, nowUs);
      this.drive(this.timeUs, () => false);
    }
    this.timeUs = endUs;
    return false;
  }

  /**
   * Heals everything after `afterUs`. The run ends when all observers report that the system has recovered,
   * or `calmUs` after the heal. Returns whether the system has recovered. No action is possible after this
   * call.
   */
  recover(afterUs: Micros, calmUs: Micros): boolean {
    assert(Number.isSafeInteger(afterUs) && afterUs >= 1, 'afterMs must be at least 0.001', afterUs);
    assert(Number.isSafeInteger(calmUs) && calmUs >= 1, 'withinMs must be at least 0.001', calmUs);
    // Events in the microsecond of the heal come after the heal, so the script must stop before them.
    this.advance(afterUs - 1);
    const healUs = this.timeUs + 1;
    this.phases = { chaosUs: healUs, calmUs };
    this.guarded(() => {
      this.running.simulator.endChaos(healUs, calmUs);
    });
    this.drive(Infinity, () => false);
    this.timeUs = this.running.simulator.moment.nowUs;
    return this.settled;
  }

  /** Ends the run, and returns its outcome and the case that replays it. */
  finish(): { readonly outcome: Outcome; readonly case: Case } {
    const { simulator } = this.running;
    if (this.thrown === null) simulator.finish(false);
    const outcome = outcomeOf(this.running, this.thrown, MAX_EVENTS);
    const endUs = this.thrown === null ? this.timeUs : simulator.moment.nowUs;
    const phases = this.phases ?? { chaosUs: endUs, calmUs: 0 };
    const faults = [...this.plan.faults, ...this.faults];
    return { outcome, case: expecting(this.caseOf({ ...this.plan, faults, phases }), outcome) };
  }

  private assertGoing(): void {
    assert(this.phases === null, 'nothing can be done to a cluster after recover()');
  }

  private drive(untilUs: Micros, stop: () => boolean): void {
    const { simulator, protocol } = this.running;
    const isFull = (): boolean => simulator.moment.event >= MAX_EVENTS;
    let failed: { readonly error: unknown } | null = null;
    const stops = (): boolean => {
      try {
        return isFull() || stop();
      } catch (error) {
        // The condition of the script threw this error, not a node.
        failed = { error };
        return true;
      }
    };
    this.guarded(() => drive(simulator, protocol, untilUs, stops));
    rethrow(failed);
    if (isFull()) throw new ScriptEnded(`the script exceeded its limit of ${MAX_EVENTS} events`);
  }

  /** If a node throws an error, this records a violation and ends the script. */
  private guarded(go: () => void): void {
    if (this.thrown !== null) throw new ScriptEnded('a node threw an error earlier');
    try {
      go();
    } catch (error) {
      this.thrown = violationOf(error, this.running.simulator);
      throw new ScriptEnded(this.thrown.message);
    }
  }

  private caseOf(plan: Plan): Case {
    return {
      formatVersion: 1,
      programVersion,
      plan,
      choices: { fallback: this.isStill ? 'still' : 'calm', overrides: Object.fromEntries(this.overrides) },
      maxEvents: MAX_EVENTS,
      stopAt: 'end',
    };
  }
}

function rethrow(failed: { readonly error: unknown } | null): void {
  if (failed !== null) throw failed.error;
}
