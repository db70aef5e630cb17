/**
 * Combines the outcomes of a campaign, one by one in the order of their seeds. This is pure code: `cli` runs
 * the seeds and decides where and on how many cores. The memory is limited, because only a few findings are
 * kept for each signature.
 */
import { assert } from '../../base/assert.ts';
import type { Violation } from '../../facts/checker.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import type { Outcome } from '../../run/run.ts';
import { Coverage } from './coverage.ts';
import { CampaignDigest } from './digest.ts';
import { FiguresFold } from './figures.ts';
import type { FoldState } from './fold-schema.ts';
import type { RunMeasures } from './measured.ts';
import { reportedViolation } from './reported.ts';

/** The result of one seed. */
export type SeedResult =
  | {
      readonly type: 'ran';
      readonly seed: number;
      readonly outcome: Outcome;
      /** The situations that the cluster reached. Absent if coverage was not measured. */
      readonly states?: readonly number[];
      /** Measures for the page of the campaign. Absent if they were not taken. */
      readonly measured?: RunMeasures;
      /**
       * The recording of a run with a violation, if the run can't be repeated: the JSON of `packRecording`, compressed
       * with gzip and encoded in base64.
       */
      readonly recording?: string;
    }
  /** The program itself failed on this seed twice: a worker died, or it threw outside a run. */
  | { readonly type: 'broken'; readonly seed: number; readonly reason: string };

export type Finding = FoldState['findings'][number];
export type Undecided = FoldState['undecided'][number];
export type SignatureGroup = Omit<GroupState, 'isSeen'>;
type GroupState = FoldState['groups'][number];

/** The number of failing seeds that are kept for each signature. All of them are counted. */
export const KEPT_PER_SIGNATURE = 3;
/** The maximum number of distinct signatures. Seeds with further signatures are only counted together. */
const MOST_SIGNATURES = 500;
const MOST_UNDECIDED = 100;

interface Group extends GroupState {
  count: number;
  isSeen: boolean;
}

const COUNTS = [
  'seeds',
  'passed',
  'failed',
  'knownFailures',
  'unknown',
  'broken',
  'ungrouped',
  'events',
  'virtualUs',
] as const;

export class CampaignFold {
  readonly firstSeed: number;
  readonly coverage = new Coverage();
  readonly figures = new FiguresFold();
  private readonly known: ReadonlySet<string>;
  private readonly stopAt: StopAt;
  private readonly digest = new CampaignDigest();
  private readonly groups = new Map<string, Group>();
  private readonly reached = new Map<string, number>();
  /** In the order of seeds. */
  readonly findings: Finding[] = [];
  readonly undecided: Undecided[] = [];
  seeds = 0;
  passed = 0;
  failed = 0;
  /** The number of failed seeds with only known violations. */
  knownFailures = 0;
  unknown = 0;
  /** The number of unknown seeds on which the program itself failed. */
  broken = 0;
  /** The number of failing seeds whose signature exceeded the limit of distinct signatures. */
  ungrouped = 0;
  events = 0;
  virtualUs = 0;

  /**
   * `known` contains the signatures of known bugs. Their seeds are counted, but not kept. If a run has a
   * violation of class `stopAt` or a more severe one, the run is reported by this violation, even if a less
   * severe one occurred before.
   */
  constructor(firstSeed: number, known: ReadonlySet<string> = new Set(), stopAt: StopAt = 'rule') {
    this.firstSeed = firstSeed;
    this.known = known;
    this.stopAt = stopAt;
  }

  /** The seed that must be added next. */
  get nextSeed(): number {
    return this.firstSeed + this.seeds;
  }

  /** Adds the result of the next seed. Returns its finding if it is kept, otherwise null. */
  add(result: SeedResult): Finding | null {
    assert(result.seed === this.nextSeed, 'seeds are folded in order', result.seed, this.nextSeed);
    this.seeds++;
    if (result.type === 'broken') {
      this.broken++;
      this.leaveUndecided({ seed: result.seed, reason: result.reason, broken: true });
      return null;
    }
    const { seed, outcome } = result;
    this.digest.add(seed, outcome);
    this.events += outcome.events;
    this.virtualUs += outcome.virtualUs;
    if (result.states !== undefined) this.coverage.add(result.states);
    if (result.measured !== undefined) this.figures.add(seed, outcome, result.measured);
    for (const [goal, count] of Object.entries(outcome.goals)) {
      this.reached.set(goal, (this.reached.get(goal) ?? 0) + count);
    }
    const violation = this.toldOf(outcome);
    if (violation !== undefined) return this.fail(seed, violation, outcome);
    if (outcome.verdict === 'passed') this.passed++;
    else this.leaveUndecided({ seed, reason: outcome.unknown ?? 'no reason was given', broken: false });
    return null;
  }

  /**
   * Adds the seeds of another fold, which must follow the seeds of this one. The result is the same as adding
   * their results one by one, except for their situations, which the caller adds to `coverage`. The groups
   * can differ if the other fold has reached `MOST_SIGNATURES`.
   */
  append(next: FoldState): void {
    assert(next.firstSeed === this.nextSeed, 'seeds are folded in order', next.firstSeed, this.nextSeed);
    for (const count of COUNTS) this[count] += next[count];
    this.digest.join(next.digest);
    for (const [goal, count] of next.goals) this.reached.set(goal, (this.reached.get(goal) ?? 0) + count);
    this.figures.append(next.figures);
    for (const undecided of next.undecided) if (this.undecided.length < MOST_UNDECIDED) this.undecided.push(undecided);
    this.appendGroups(next);
  }

  state(): FoldState {
    const {
      firstSeed,
      seeds,
      passed,
      failed,
      knownFailures,
      unknown,
      broken,
      ungrouped,
      events,
      virtualUs,
      findings,
      undecided,
    } = this;
    return {
      firstSeed,
      seeds,
      passed,
      failed,
      knownFailures,
      unknown,
      broken,
      ungrouped,
      events,
      virtualUs,
      digest: this.hex(),
      groups: [...this.groups.values()].map((group) => ({ ...group })),
      goals: this.goals(),
      findings: [...findings],
      undecided: [...undecided],
      figures: this.figures.state(),
    };
  }

  private appendGroups({ groups, findings }: FoldState): void {
    for (const { signature, ...group } of groups) {
      if (this.groups.has(signature)) continue;
      if (this.groups.size < MOST_SIGNATURES) {
        this.groups.set(signature, { signature, ...group, count: 0, isSeen: false });
      } else this.ungrouped += group.count;
    }
    // The other fold keeps the first findings of each signature, so the rank of a finding within its group is
    // known.
    const places = new Map<string, number>();
    for (const finding of findings) {
      const { signature } = finding.violation;
      const group = this.groups.get(signature);
      const place = (places.get(signature) ?? 0) + 1;
      places.set(signature, place);
      if (group !== undefined && isWanted(group, group.count + place, finding.seen !== null)) {
        this.findings.push(finding);
      }
    }
    for (const { signature, count, isSeen } of groups) {
      const group = this.groups.get(signature);
      if (group === undefined) continue;
      group.count += count;
      group.isSeen ||= isSeen;
    }
  }

  /** Returns the violation by which a run is reported and counted. */
  toldOf({ violations }: Outcome): Violation | undefined {
    return reportedViolation(violations, this.known, this.stopAt);
  }

  /** Sorted by number of seeds in descending order, then by first seed. */
  signatures(): readonly SignatureGroup[] {
    return [...this.groups.values()]
      .sort((a, b) => b.count - a.count || a.firstSeed - b.firstSeed)
      .map(({ isSeen: _, ...group }) => group);
  }

  /** Returns how often each `sometimes` goal was reached, sorted by name. */
  goals(): readonly (readonly [goal: string, count: number])[] {
    return [...this.reached].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  hex(): string {
    return this.digest.hex();
  }

  private fail(seed: number, violation: Violation, outcome: Outcome): Finding | null {
    this.failed++;
    const isKnown = this.known.has(violation.signature);
    if (isKnown) this.knownFailures++;
    const group = this.groups.get(violation.signature) ?? this.begin(seed, violation);
    if (group === null) {
      this.ungrouped++;
      return null;
    }
    group.count++;
    const finding = { seed, violation, seen: shownToClients(outcome.violations) ?? null, digest: outcome.digest };
    if (!isWanted(group, group.count, finding.seen !== null) || isKnown) return null;
    this.findings.push(finding);
    return finding;
  }

  /** Returns null if there are already too many groups. */
  private begin(firstSeed: number, { signature, checker, class: checkerClass }: Violation): Group | null {
    if (this.groups.size >= MOST_SIGNATURES) return null;
    const group = { signature, checker, class: checkerClass, count: 0, firstSeed, isSeen: false };
    this.groups.set(signature, group);
    return group;
  }

  private leaveUndecided(undecided: Undecided): void {
    this.unknown++;
    if (this.undecided.length < MOST_UNDECIDED) this.undecided.push(undecided);
  }
}

/**
 * Decides whether to keep the seed with rank `place` in its group. Also records in the group that clients
 * observed a violation.
 */
function isWanted(group: Group, place: number, isSeen: boolean): boolean {
  const isFirstSeen = isSeen && !group.isSeen;
  group.isSeen ||= isSeen;
  return place <= KEPT_PER_SIGNATURE || isFirstSeen;
}

/** Returns the violation that clients can observe themselves, from their requests and the answers. */
export function shownToClients(violations: readonly Violation[]): Violation | undefined {
  return violations.find((violation) => violation.class === 'client' && violation.evidence !== undefined);
}
