/** Collects what the checkers of one run report. All systems use it, and so can a protocol of your own. */
import type { Moment } from '../kernel/observer.ts';
import type { NodeId } from '../protocol.ts';
import type { CheckerClass, Unknown, Violation } from './checker.ts';

/** The checker that reports a violation. */
export interface CheckerInfo {
  /** In kebab-case. It is the first part of a violation's signature. */
  readonly name: string;
  readonly class: CheckerClass;
  /** Where the rule that it checks is defined, such as `Raft §5.4.2`. */
  readonly source: string;
}

/** What a checker has found. The optional members without a description are those of `Violation`. */
export interface Finding extends Pick<Violation, 'evidence' | 'involves' | 'missed' | 'awaitedSince'> {
  /** The broken rule, in kebab-case. It is part of the signature, so it must not contain IDs, numbers or times. */
  readonly clause: string;
  /** Words that distinguish bugs with the same clause. The signature lists them in brackets. Absent: no brackets. */
  readonly kinds?: readonly string[];
  /** For people: full sentences, with the nodes and values involved. */
  readonly message: string;
  /** The node that broke the rule. Absent or null: no single node. */
  readonly node?: NodeId | null;
}

/**
 * Turns the findings of checkers into the `violations` and `unknowns` of an `Inspection`. It adds the signature, the
 * event and the time. It keeps only the first violation of each checker, because later ones usually follow from it.
 * Create one for each run:
 *
 * ```ts
 * function inspect(_settings: Settings, moment: Moment): Inspection {
 *   const collector = new ViolationCollector(moment);
 *   const checker: CheckerInfo = { name: 'stays-up', class: 'outcome', source: 'our design, section 2' };
 *   const observer: Observer = {
 *     retired: (node) => collector.report(checker, { clause: 'retired', node, message: `Node ${node} is gone.` }),
 *   };
 *   return { observer, violations: collector.violations, unknowns: collector.unknowns, goals: () => ({}) };
 * }
 * ```
 */
export class ViolationCollector {
  private readonly moment: Moment;
  private readonly reported: Violation[] = [];
  private readonly undecided: Unknown[] = [];

  /** `moment` is the one that `System.inspect` gets. The simulator keeps it up to date. */
  constructor(moment: Moment) {
    this.moment = moment;
  }

  /** In the order of events. This is always the same list, which grows during the run. */
  get violations(): readonly Violation[] {
    return this.reported;
  }

  /** The checkers that gave up. This is always the same list, which grows during the run. */
  get unknowns(): readonly Unknown[] {
    return this.undecided;
  }

  /** Adds a violation in the current event, unless a checker with this name has reported one before. */
  report(checker: CheckerInfo, { clause, kinds, message, node = null, ...details }: Finding): void {
    if (this.reported.some((violation) => violation.checker === checker.name)) return;
    this.reported.push({
      checker: checker.name,
      class: checker.class,
      clause,
      signature: `${checker.name}/${clause}${kinds === undefined ? '' : `[${kinds.join(',')}]`}`,
      message,
      ...details,
      source: checker.source,
      node,
      event: this.moment.event,
      timeUs: this.moment.nowUs,
    });
  }

  /** Records that a checker has no verdict on this run. A run without violations then counts as unknown. */
  giveUp(checker: Pick<CheckerInfo, 'name'>, reason: string): void {
    this.undecided.push({ checker: checker.name, reason, event: this.moment.event, timeUs: this.moment.nowUs });
  }
}
