/** Creates the summary of a campaign from its fold. */
import type { Violation } from '../../facts/checker.ts';
import type { CampaignFold } from './fold.ts';
import type { CampaignSummary, CoverageFigures, FoundViolation, ShrunkCase } from './summary-type.ts';

type Settings = 'system' | 'profile' | 'mutant' | 'set' | 'unreachable' | 'beyondModel' | 'shrinkAttempts';

/** The settings of a campaign. */
export interface CampaignSetup extends Pick<CampaignSummary, Settings> {
  /** The progress of a guided campaign, otherwise null. */
  readonly guidance: { readonly generations: number; readonly corpusSize: number } | null;
}

/** Circumstances of the campaign that its outcomes do not contain. */
export interface CampaignCourse {
  readonly interrupted: boolean;
  readonly wallSeconds: number;
  /** For each seed, the file of its case (null if it was not saved) and the command that replays it. */
  readonly saved: ReadonlyMap<number, SavedCase>;
  /** For each signature, the file of a known case that shows it. */
  readonly known: ReadonlyMap<string, string>;
  /** For each signature, its shrunk case. */
  readonly shrunk: ReadonlyMap<string, ShrunkCase>;
  readonly wallSecondsShrinking: number;
  /** The coverage of the runs. If it is absent or null, the fold's own figures are used. */
  readonly coverage?: CoverageFigures | null;
  /** Why the campaign had to stop or could not save its findings. Null if there was no error. */
  readonly error: string | null;
}

export interface SavedCase {
  readonly file: string | null;
  readonly replay: string;
  /** The page with the recording of the run, if the run can't be repeated. */
  readonly page?: string;
}

export function summarise(fold: CampaignFold, setup: CampaignSetup, course: CampaignCourse): CampaignSummary {
  const { wallSeconds, interrupted, error } = course;
  const { guidance, ...what } = setup;
  const { firstSeed, seeds, passed, failed, knownFailures, unknown, events } = fold;
  const signatures = fold.signatures();
  const firstSeeds = new Map(signatures.map((group) => [group.signature, group.firstSeed]));
  return {
    ...what,
    guided: guidance !== null,
    ...guidance,
    firstSeed,
    seeds,
    passed,
    failed,
    knownFailures,
    unknown,
    violations: fold.findings.map(({ seed, violation, seen }) => {
      const saved = course.saved.get(seed);
      const { checker, class: checkerClass, signature, message, source, event } = violation;
      const isFirst = firstSeeds.get(signature) === seed;
      return {
        seed,
        checker,
        class: checkerClass,
        signature,
        message,
        evidence: violation.evidence ?? [],
        seenByClients: seenByClients(seen, violation),
        source,
        event,
        case: saved?.file ?? null,
        replay: saved?.replay ?? '',
        ...(saved?.page === undefined ? {} : { page: saved.page }),
        shrunk: isFirst ? (course.shrunk.get(signature)?.file ?? null) : null,
        sameAs: isFirst ? null : (firstSeeds.get(signature) ?? null),
      };
    }),
    signatures: signatures.map((group) => ({
      ...group,
      known: course.known.get(group.signature) ?? null,
      shrunk: course.shrunk.get(group.signature) ?? null,
    })),
    undecided: fold.undecided.map((undecided) => {
      const saved = course.saved.get(undecided.seed);
      return saved === undefined ? undecided : { ...undecided, case: saved.file, replay: saved.replay };
    }),
    events,
    virtualSeconds: fold.virtualUs / 1_000_000,
    wallSeconds: Math.round(wallSeconds * 1000) / 1000,
    wallSecondsShrinking: Math.round(course.wallSecondsShrinking * 1000) / 1000,
    eventsPerSecond: wallSeconds > 0 ? Math.round(events / wallSeconds) : 0,
    digest: fold.hex(),
    sometimes: Object.fromEntries(fold.goals()),
    coverage: coverageOf(fold, course.coverage ?? fold.coverage.figures(guidance === null)),
    interrupted,
    ...(error === null ? {} : { error }),
  };
}

function coverageOf(fold: CampaignFold, figures: CoverageFigures): CampaignSummary['coverage'] {
  if (figures.runs === 0) return null;
  return {
    ...figures,
    goalsNeverReached: fold
      .goals()
      .filter(([, count]) => count === 0)
      .map(([goal]) => goal),
  };
}

/**
 * Returns what clients observed, or null if the reported violation is from the same checker and already says
 * it.
 */
function seenByClients(seen: Violation | null, reported: Violation): FoundViolation['seenByClients'] {
  if (seen === null || seen.checker === reported.checker) return null;
  const { checker, message, evidence = [] } = seen;
  return { checker, message, evidence };
}

/**
 * Selects one violation for each signature: the first one that clients also observed, otherwise the first
 * one.
 */
export function noteworthyViolations(violations: readonly FoundViolation[]): readonly FoundViolation[] {
  const best = new Map<string, FoundViolation>();
  for (const violation of violations) {
    const known = best.get(violation.signature);
    const isBetter = known?.seenByClients === null && violation.seenByClients !== null;
    if (known === undefined || isBetter) best.set(violation.signature, violation);
  }
  return [...best.values()];
}
