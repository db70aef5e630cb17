/**
 * Compares two campaigns: which violations are new, gone, rarer or more frequent, and how likely the
 * difference is chance. Campaigns are samples: a campaign of a thousand seeds can easily miss a violation
 * that occurs in one of a thousand seeds.
 */
import { chanceOfFewer, type Frequency } from '../../base/statistics.ts';
import type { CheckerClass } from '../../facts/checker.ts';
import type { CampaignSummary } from './summary-type.ts';

export interface ComparedSignature {
  readonly signature: string;
  readonly checker: string;
  readonly class: CheckerClass;
  readonly before: Frequency;
  readonly after: Frequency;
  /**
   * The first seed that shows the violation. It is from the later campaign if that one found the violation.
   */
  readonly firstSeed: number;
  /** The command that replays the violation. Null if it is a known one, or if its case was not kept. */
  readonly replay: string | null;
  /** The probability of a difference of at least this size if the program had not changed. */
  readonly chance: number;
}

/** The signatures in `gone`, `rarer` and `moreFrequent` are sorted by `chance`, the least likely first. */
export interface CampaignComparison {
  /** Signatures that only the later campaign found, except for known ones. */
  readonly new: readonly ComparedSignature[];
  readonly gone: readonly ComparedSignature[];
  readonly rarer: readonly ComparedSignature[];
  readonly moreFrequent: readonly ComparedSignature[];
  /** Signatures that both campaigns found, without a significant difference. */
  readonly same: readonly ComparedSignature[];
  /**
   * Goals that only one of the campaigns reached. Both lists are empty if any run had a violation, because
   * runs that end early reach fewer goals.
   */
  readonly goalsLost: readonly string[];
  readonly goalsGained: readonly string[];
}

/** A difference that is less likely than this by chance is reported as a change. */
const BEYOND_CHANCE = 0.01;

export function compareCampaigns(before: CampaignSummary, after: CampaignSummary): CampaignComparison {
  const all = compared(before, after).sort((a, b) => a.chance - b.chance || a.firstSeed - b.firstSeed);
  const known = new Set(after.signatures.flatMap((group) => (group.known === null ? [] : [group.signature])));
  const both = all.filter(({ before: { count: was }, after: { count: is } }) => was > 0 && is > 0);
  const changed = both.filter(({ chance }) => chance < BEYOND_CHANCE);
  const goals = ({ sometimes }: CampaignSummary): readonly string[] =>
    before.failed + after.failed > 0 ? [] : Object.keys(sometimes).filter((goal) => (sometimes[goal] ?? 0) > 0);
  return {
    new: all.filter(({ signature, before: { count } }) => count === 0 && !known.has(signature)),
    gone: all.filter(({ after: { count } }) => count === 0),
    rarer: changed.filter((each) => isRarer(each.before, each.after)),
    moreFrequent: changed.filter((each) => !isRarer(each.before, each.after)),
    same: both.filter(({ chance }) => chance >= BEYOND_CHANCE),
    goalsLost: goals(before).filter((goal) => !goals(after).includes(goal)),
    goalsGained: goals(after).filter((goal) => !goals(before).includes(goal)),
  };
}

function compared(before: CampaignSummary, after: CampaignSummary): ComparedSignature[] {
  const signatures = new Map([...before.signatures, ...after.signatures].map((group) => [group.signature, group]));
  const frequency = ({ signatures: groups, seeds }: CampaignSummary, signature: string): Frequency => ({
    count: groups.find((group) => group.signature === signature)?.count ?? 0,
    seeds,
  });
  return [...signatures.values()].map(({ signature, checker, class: checkerClass, firstSeed }) => {
    const [was, is] = [frequency(before, signature), frequency(after, signature)];
    const example = [...after.violations, ...before.violations].find((violation) => violation.signature === signature);
    return {
      signature,
      checker,
      class: checkerClass,
      before: was,
      after: is,
      firstSeed,
      replay: example?.replay ?? null,
      chance: isRarer(was, is) ? chanceOfFewer(was, is) : chanceOfFewer(is, was),
    };
  });
}

function isRarer(before: Frequency, after: Frequency): boolean {
  return after.count * before.seeds < before.count * after.seeds;
}
