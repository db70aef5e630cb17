/** Creates the cases of failing runs, saves them, and schedules them for shrinking. */
import { readCase } from '../../../loading/case-files.ts';
import { writeRecording } from '../../../loading/pages/page-writer.ts';
import { knownSystems } from '../../../loading/systems.ts';
import type { Case, StopAt } from '../../../run/cases/case-type.ts';
import { caseOf, drawCase, type SwarmOptions } from '../../../run/plans/swarm.ts';
import type { Profile, System } from '../../../system-interface/system.ts';
import type { GuidedSearch } from '../../guidance/guided-search.ts';
import type { Finding } from '../../results/fold.ts';
import type { CampaignShrinking } from '../shrinking.ts';
import type { SavedCases } from './saved-cases.ts';

/** Everything that decides which case a seed stands for. */
interface SeedMeaning {
  readonly system: System;
  readonly profile: Profile;
  readonly swarm: SwarmOptions;
  readonly stopAt: StopAt;
}

export class FindingCases {
  private readonly meaning: SeedMeaning;
  /** Null unless the campaign is guided. */
  private readonly search: GuidedSearch | null;
  private readonly cases: SavedCases;
  private readonly shrinking: CampaignShrinking;

  constructor(meaning: SeedMeaning, search: GuidedSearch | null, cases: SavedCases, shrinking: CampaignShrinking) {
    this.meaning = meaning;
    this.search = search;
    this.cases = cases;
    this.shrinking = shrinking;
  }

  /** A run with a `recording` can't be repeated, so it gets a page and is not shrunk. Throws if it can't be saved. */
  keep(finding: Finding, recording?: string): void {
    const { seed, violation, digest } = finding;
    const { checker, signature } = violation;
    const testCase = this.caseOf(seed);
    this.cases.save(seed, { ...testCase, expect: { checker, signature, digest } });
    if (recording === undefined) this.shrinking.note(finding, testCase, this.cases.pathOf(seed));
    else writeRecording(this.cases.pageOf(seed), testCase, recording, digest);
  }

  /**
   * Schedules the violations of a resumed campaign for shrinking. The plan of a guided run exists only in its
   * saved case; other cases are drawn again from the seed.
   */
  resume(findings: readonly Finding[]): void {
    const { cases, search, shrinking } = this;
    for (const finding of findings) {
      const { seed } = finding;
      if (cases.find(seed).file !== null) {
        shrinking.note(finding, search === null ? this.caseOf(seed) : this.storedCase(seed), cases.pathOf(seed));
      } else if (search === null) this.keep(finding);
    }
  }

  caseOf(seed: number): Case {
    const { system, profile, swarm, stopAt } = this.meaning;
    return this.search === null
      ? drawCase(system, profile, seed, stopAt, swarm)
      : caseOf(this.search.planOf(seed), stopAt);
  }

  private storedCase(seed: number): Case {
    const { expect: _, ...testCase } = readCase(this.cases.pathOf(seed), knownSystems(this.meaning.system)).testCase;
    return testCase;
  }
}
