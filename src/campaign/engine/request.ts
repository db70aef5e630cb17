/** The options of `campaign`, and the system that it tests. */
import type { SystemSource } from '../../loading/systems.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import type { FixedValues, Profile, System } from '../../system-interface/system.ts';
import type { Seeds, Shard } from '../results/shard.ts';

/** The default limit for attempts to shrink one kind of violation. Most cases need only a few hundred. */
export const DEFAULT_SHRINK_ATTEMPTS = 5000;

export interface CampaignRequest {
  /** Undefined: no limit except the time. */
  readonly seeds: number | undefined;
  readonly seconds: number | undefined;
  /** The first seed. In a guided campaign, the number of the first run, which determines the whole search. */
  readonly from: number;
  /** Whether new plans are created from earlier plans that reached something new. */
  readonly guided: boolean;
  /** The shard to run, with the seeds of the whole campaign. `seeds` and `from` are those of the shard. */
  readonly shard: (Shard & Seeds) | undefined;
  readonly mutant: string | undefined;
  readonly profile: string | undefined;
  readonly nodes: number | undefined;
  /** Values that are the same in every run. Undefined: all values are drawn from the seed. */
  readonly fixed?: FixedValues | undefined;
  /** How messages refer to these values, by path. Absent if they come from a store. */
  readonly fixedBy?: ReadonlyMap<string, string>;
  readonly stopAt: StopAt;
  readonly stopOnFirst: boolean;
  /** The folder for the store, for `campaign.json` and for the cases. */
  readonly out: string;
  /** Whether to continue the latest campaign with the same settings, if there is one. */
  readonly continues: boolean;
  /** Whether to create the HTML pages. */
  readonly html: boolean;
  /** Whether existing pages may be overwritten. */
  readonly force: boolean;
  /** A case of a known bug, or a folder of such cases. */
  readonly known: string | undefined;
  /** The maximum number of attempts per kind of violation. 0: none. Undefined: depends on the run. */
  readonly shrinkAttempts: number | undefined;
  readonly system: string | undefined;
  /**
   * The words of another command that has started this campaign, without those that say which seeds to run. Absent:
   * `campaign` was used.
   */
  readonly calledAs?: readonly string[];
  /** A command that is run for each new kind of violation. */
  readonly onViolation: string | undefined;
  /** The interval between status lines. Undefined: none. */
  readonly heartbeatSeconds: number | undefined;
  /** The address of a Redis server whose workers run the seeds. Undefined: threads of this process. */
  readonly queue: string | undefined;
  readonly jobs: number;
}

/** The options that do not affect the result of a campaign. */
export type Place = Pick<
  CampaignRequest,
  'out' | 'html' | 'force' | 'onViolation' | 'heartbeatSeconds' | 'queue' | 'jobs'
>;

/** The system that a campaign tests, and its known bugs. */
export interface CampaignSubject {
  readonly source: SystemSource;
  readonly system: System;
  readonly profile: Profile;
  readonly known: KnownBugs;
  /** The option that names the system, for the error message if its code ends the process. */
  readonly userCode: string;
}

/** For each signature of a known bug, the first file that shows it. */
export type KnownBugs = ReadonlyMap<string, string>;
