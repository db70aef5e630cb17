/**
 * Runs the checkers, goals and gauges of one run on its facts. Each checker stops after its first violation, while the
 * others go on: a run of Figure 8 can show both the unjustified commit and the overwritten entry. A checker that throws
 * has no verdict on the run.
 */
import type { Moment } from '../kernel/observer.ts';
import type { CheckContext, Checker, Report, Unknown, Violation } from './checker.ts';
import { FactStream } from './fact-stream.ts';
import type { Facts } from './facts.ts';
import { Ghosts } from './ghosts.ts';
import type { GoalGroup, GoalGroupClass } from './goal-group.ts';
import type { Gauge, GaugeClass, Measure } from './measure.ts';
import { ViolationCollector } from './violation-collector.ts';

export interface ChecksOptions {
  readonly moment: Moment;
  readonly checkers: readonly ((context: CheckContext) => Checker)[];
  readonly goals: readonly GoalGroupClass[];
  readonly gauges?: readonly GaugeClass[];
}

export class Checks {
  readonly ghosts: Ghosts;
  /** Call these methods to tell the facts of the run. */
  readonly facts: Facts;
  readonly goals: readonly GoalGroup[];
  /** In the order of events. */
  readonly violations: readonly Violation[];
  readonly unknowns: readonly Unknown[];
  private readonly collector: ViolationCollector;
  private readonly moment: Moment;
  /** The checkers that have not been stopped. */
  private checkers: readonly Checker[];
  /** The checkers that have `settled` or `mayProbe`, and so can delay the end of a run. */
  private waiting: readonly Checker[];
  private readonly gauges: readonly Gauge[];
  private readonly stream: FactStream;

  constructor({ moment, checkers, goals, gauges = [] }: ChecksOptions) {
    const ghosts = new Ghosts(moment, (entry, previous) => this.facts.onConfigurationCommitted(entry, previous));
    const report: Report = (finding) => this.violated(finding);
    const giveUp = ({ name }: Checker, reason: string): void => this.giveUp(name, reason);
    const context = { moment, ghosts, report, giveUp };
    this.moment = moment;
    this.collector = new ViolationCollector(moment);
    this.violations = this.collector.violations;
    this.unknowns = this.collector.unknowns;
    this.ghosts = ghosts;
    this.goals = goals.map((Group) => new Group(ghosts));
    this.gauges = gauges.map((Type) => new Type(moment, ghosts));
    this.checkers = checkers.map((create) => create(context));
    this.waiting = this.checkers.filter(({ settled, mayProbe }) => settled !== undefined || mayProbe !== undefined);
    // The ghosts learn each fact before the others, which rely on that.
    this.stream = new FactStream([ghosts, ...this.goals, ...this.gauges, ...this.checkers], (owner, error) => {
      this.giveUp(owner, error instanceof Error ? error.message : String(error));
    });
    this.facts = this.stream.facts;
  }

  /** Tells all later facts to `listener` too. */
  listen(owner: string, listener: Partial<Facts>): void {
    this.stream.add(owner, listener);
  }

  /** Tells no later facts to this checker, or to the listeners of this owner. */
  stop(owner: string): void {
    this.checkers = this.checkers.filter(({ name }) => name !== owner);
    this.waiting = this.waiting.filter(({ name }) => name !== owner);
    this.stream.remove(owner);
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

  private violated(finding: Parameters<Report>[0]): void {
    const { checker, clause, kinds, message, source, node = null, evidence, awaitedSince } = finding;
    const involves = finding.involves?.filter((event) => event < this.moment.event) ?? [];
    if (!this.checkers.some(({ name }) => name === checker.name)) return;
    this.stop(checker.name);
    this.collector.report(
      { name: checker.name, class: checker.class, source },
      {
        clause,
        kinds,
        message,
        node,
        ...(evidence === undefined ? {} : { evidence }),
        ...(involves.length === 0 ? {} : { involves }),
        ...(awaitedSince === undefined ? {} : { awaitedSince }),
      },
    );
  }

  private giveUp(owner: string, reason: string): void {
    this.stop(owner);
    this.collector.giveUp({ name: owner }, reason);
  }
}
