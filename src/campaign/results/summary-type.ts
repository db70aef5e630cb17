/** The result of a campaign as plain JSON. `campaign --json` prints it, and `runCampaign` returns it. */
import type { CheckerClass } from '../../facts/checker.ts';

/** The result of a campaign. It has passed if `passed + knownFailures` equals `seeds`, and there is no `error`. */
export interface CampaignSummary {
  readonly system: string;
  readonly profile: string;
  readonly mutant: string | null;
  /** Values that were the same in every run, such as `preVote=true`. Absent if all values were drawn. */
  readonly set?: readonly string[];
  /** Why no run of this profile can show the mutant. Null if some run can, or if there is no mutant. */
  readonly unreachable: string | null;
  /** Whether the profile has faults that the system does not promise to tolerate. */
  readonly beyondModel: boolean;
  /** The maximum number of attempts to shrink each new signature. 0 disables shrinking. */
  readonly shrinkAttempts: number;
  readonly guided: boolean;
  /** The number of generations of a guided campaign. */
  readonly generations?: number;
  /** The number of plans that a guided campaign has kept to vary them. */
  readonly corpusSize?: number;
  readonly firstSeed: number;
  /** The number of consecutive seeds that have run: the sum of `passed`, `failed` and `unknown`. */
  readonly seeds: number;
  readonly passed: number;
  /** The number of seeds with a violation, including those that `violations` does not list. */
  readonly failed: number;
  /** How many of the failed seeds had only known violations. */
  readonly knownFailures: number;
  /** The number of seeds without a verdict. */
  readonly unknown: number;
  /** The first few violations of each new signature. */
  readonly violations: readonly FoundViolation[];
  readonly signatures: readonly SignatureSummary[];
  /** The first hundred runs without a verdict. */
  readonly undecided: readonly UndecidedRun[];
  /** The number of events in all runs. */
  readonly events: number;
  readonly virtualSeconds: number;
  /** The time for running seeds, without shrinking. */
  readonly wallSeconds: number;
  readonly wallSecondsShrinking: number;
  readonly eventsPerSecond: number;
  /** A hash of the outcomes of all seeds. It does not depend on the machine or on the number of workers. */
  readonly digest: string;
  /** For each goal, how often it was reached. */
  readonly sometimes: { readonly [goal: string]: number };
  /** Null if the system does not distinguish situations. */
  readonly coverage: (CoverageFigures & { readonly goalsNeverReached: readonly string[] }) | null;
  /** Whether the campaign was stopped before its end. It can be resumed. */
  readonly interrupted: boolean;
  /** Why the campaign had to stop, or could not save its findings. */
  readonly error?: string;
}

/** The violation by which a failing run is reported. */
export interface FoundViolation {
  /** The seed. In a guided campaign it is the number of the run, which can be replayed only from its case. */
  readonly seed: number;
  readonly checker: string;
  readonly class: CheckerClass;
  /** Violations with the same signature are of the same kind. */
  readonly signature: string;
  readonly message: string;
  /** Details for the message, one line each. */
  readonly evidence: readonly string[];
  /** What clients observed in the same run, or null if they observed no further violation. */
  readonly seenByClients: {
    readonly checker: string;
    readonly message: string;
    readonly evidence: readonly string[];
  } | null;
  /** Where the violated rule is stated, such as a section of the Raft paper. */
  readonly source: string;
  /** The number of the event at which the checker reported it. */
  readonly event: number;
  /** The file of the case, or null if it was not saved. */
  readonly case: string | null;
  /** The command that replays the run. */
  readonly replay: string;
  /** The file of the shrunk case. Only the first violation with a signature has one. */
  readonly shrunk: string | null;
  /** The page with the recording of the run. Only if the run can't be repeated. */
  readonly page?: string | undefined;
  /** The first seed with the same signature, or null if this is the first. */
  readonly sameAs: number | null;
}

/** All failing runs of one kind. */
export interface SignatureSummary {
  readonly signature: string;
  readonly checker: string;
  readonly class: CheckerClass;
  readonly count: number;
  readonly firstSeed: number;
  /** The file of a known case with this signature, or null if the signature is new. */
  readonly known: string | null;
  readonly shrunk: ShrunkCase | null;
}

/** The shrunk case of the first failing run with a signature, and its size. */
export interface ShrunkCase {
  readonly file: string;
  readonly faults: number;
  readonly operations: number;
  readonly decisions: number;
  readonly nodes: number;
  readonly events: number;
  /** Whether the case contains all its decisions. If not, some are still drawn from the seed, and are not counted. */
  readonly writtenOut: boolean;
  /** Whether nothing more can be removed. False if the attempts were used up before. */
  readonly complete: boolean;
}

/** A run without a verdict. */
export interface UndecidedRun {
  readonly seed: number;
  readonly reason: string;
  /** Whether Whitewater itself failed on this seed. */
  readonly broken: boolean;
  /** The file of the case. Only guided campaigns save it, because a seed alone does not reproduce their runs. */
  readonly case?: string | null;
  readonly replay?: string;
}

/** How many different situations the runs of a campaign reached. */
export interface CoverageFigures {
  /** The number of runs whose situations are known. */
  readonly runs: number;
  /** The number of different situations. */
  readonly states: number;
  /** For each tenth of the runs, the number of situations that these runs were the first to reach. */
  readonly newStatesByTenth: readonly number[];
  /** The number of situations that exactly one run reached. */
  readonly seenOnce: number;
  /** The number of situations that exactly two runs reached. */
  readonly seenTwice: number;
  /** Null if the runs are not independent samples, because the estimates are valid only for those. */
  readonly estimate: {
    /** The probability that one more run reaches a new situation. */
    readonly chanceOfNew: number;
    /** A lower bound for the number of situations that no run reached. */
    readonly unseenAtLeast: number;
  } | null;
  /** Whether the limit of distinct situations was exceeded. The figures are then too low. */
  readonly full: boolean;
}
