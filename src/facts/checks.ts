/**
 * Runs the checkers, goals and gauges of one run on its facts. Each checker stops after its first violation, while the others
 * go on: a run of Figure 8 can show both the unjustified commit and the overwritten entry. A checker that throws has no
 * verdict on the run.
 */
import type { Moment } from '../kernel/observer.ts';
import type { CheckContext, Checker, Report, Unknown, Violation } from './checker.ts';
import { FactStream, type Member } from './fact-stream.ts';
import { Facts } from './facts.ts';
import { Ghosts } from './ghosts.ts';
import type { GoalGroup } from './goal-group.ts';
import type { Gauge, MakeGauge, Measure } from './measure.ts';

export interface ChecksOptions {
  readonly moment: Moment;
  readonly checkers: readonly ((context: CheckContext) => Checker)[];
  readonly goals: readonly GoalGroup[];
  readonly gauges?: readonly MakeGauge[];
  readonly onViolation?: (violation: Violation) => void;
}

export class Checks {
  readonly ghosts: Ghosts;
  /** Tell the facts of the run to these functions. */
  readonly facts: Facts;
  /** In the order of events. */
  readonly violations: Violation[] = [];
  readonly unknowns: Unknown[] = [];
  private readonly counts = new Map<string, { times: number }>();
  private readonly moment: Moment;
  private readonly onViolation: ((violation: Violation) => void) | undefined;
  private readonly checkers = new Map<string, Checker>();
  /** The checkers that have `settled` or `mayProbe`, and so can delay the end of a run. */
  private waiting: Checker[] = [];
  private readonly gauges: readonly Gauge[];
  private readonly stream: FactStream;

  constructor({ moment, checkers, goals, gauges = [], onViolation }: ChecksOptions) {
    const facts = new Facts();
    const ghosts = new Ghosts(moment, facts);
    this.moment = moment;
    this.onViolation = onViolation;
    this.ghosts = ghosts;
    this.facts = facts;
    // The ghosts learn each fact before the checkers, which rely on that.
    const listeners: Member[] = [['ghosts', ghosts]];
    const reach = (goal: string): void => { (this.counts.get(goal) ?? this.startCount(goal)).times++; };
    for (const { names, watch } of goals) {
      listeners.push([`goal ${names[0]} or a related one`, watch(reach, ghosts)]);
    }
    this.gauges = gauges.map((make) => make(moment, ghosts));
    for (const gauge of this.gauges) listeners.push(['gauge', gauge.facts]);
    // Checkers come last, because some runs have more of them. A listener is called faster if it has the same place in each run.
    const report: Report = (finding) => this.violated(finding);
    const giveUp = ({ name }: Checker, reason: string): void => this.giveUp(name, reason);
    const context = { moment, ghosts, report, giveUp };
    for (const create of checkers) {
      const checker = create(context);
      this.checkers.set(checker.name, checker);
      if (checker.settled !== undefined || checker.mayProbe !== undefined) this.waiting.push(checker);
      listeners.push([checker.name, checker]);
    }
    this.stream = new FactStream(facts, listeners, (owner, error) => {
      this.giveUp(owner, error instanceof Error ? error.message : String(error));
    });
  }

  /** How often this run has reached each goal. Those that it has not reached are missing. */
  get reached(): ReadonlyMap<string, { readonly times: number }> {
    return this.counts;
  }

  /** Tells all later facts to `listener` too. */
  listen(owner: string, listener: Partial<Facts>): void {
    this.stream.add(owner, listener);
  }

  /** The checkers that have neither found a violation nor given up. */
  names(): readonly Pick<Checker, 'name' | 'class'>[] {
    return [...this.checkers.values()].map((checker) => ({ name: checker.name, class: checker.class }));
  }

  measures(): readonly Measure[] {
    return this.gauges.flatMap((gauge) => gauge.measures());
  }

  /** Whether no checker is waiting for anything. */
  settled(): boolean {
    return this.waiting.every((checker) => checker.settled?.() ?? true);
  }

  /** Whether every checker allows new requests after the heal. */
  mayProbe(): boolean {
    return this.waiting.every((checker) => checker.mayProbe?.() ?? true);
  }

  private startCount(goal: string): { times: number } {
    const count = { times: 0 };
    this.counts.set(goal, count);
    return count;
  }

  private violated(finding: Parameters<Report>[0]): void {
    const { checker, clause, kinds, message, source } = finding;
    const involves = finding.involves?.filter((event) => event < this.moment.event) ?? [];
    if (!this.checkers.has(checker.name)) return;
    this.stop(checker.name);
    const violation: Violation = {
      checker: checker.name,
      class: checker.class,
      clause,
      signature: `${checker.name}/${clause}[${kinds.join(',')}]`,
      message,
      ...(finding.evidence === undefined ? {} : { evidence: finding.evidence }),
      ...(involves.length === 0 ? {} : { involves }),
      ...(finding.awaitedSince === undefined ? {} : { awaitedSince: finding.awaitedSince }),
      source,
      node: finding.node ?? null,
      event: this.moment.event,
      timeUs: this.moment.nowUs,
    };
    this.violations.push(violation);
    this.onViolation?.(violation);
  }

  private giveUp(owner: string, reason: string): void {
    this.stop(owner);
    this.unknowns.push({ checker: owner, reason, event: this.moment.event, timeUs: this.moment.nowUs });
  }

  private stop(owner: string): void {
    this.checkers.delete(owner);
    this.waiting = this.waiting.filter(({ name }) => name !== owner);
    this.stream.remove(owner);
  }
}
