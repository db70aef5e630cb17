/** The complete options of a campaign, and the system that it tests. */
import type { CommandLine } from '../../io/invocation.ts';
import type { SystemSource } from '../../loading/systems.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import type { FixedValues, Profile, System } from '../../system-interface/system.ts';
import type { Seeds, Shard } from '../results/shard.ts';

/** The default limit for attempts to shrink one kind of violation. Most cases need only a few hundred. */
export const DEFAULT_SHRINK_ATTEMPTS = 5000;
/** The default folder for the store and the cases of a campaign. */
export const DEFAULT_OUT = 'reports';

/** The highest values of options. */
export const MOST_ATTEMPTS = 1_000_000_000;
export const MOST_JOBS = 512;
export const MOST_NODES = 15;
export const HIGHEST_FIRST_SEED = 2 ** 52;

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
  readonly calledAs?: readonly string[] | undefined;
  /** Creates the commands in results and messages. */
  readonly commandLine: CommandLine;
  /** The address of a Redis server whose workers run the seeds. Undefined: threads of this process. */
  readonly queue: string | undefined;
  readonly jobs: number;
}

/** The options that do not affect the result of a campaign. */
export type LocalOptions = Pick<CampaignRequest, 'out' | 'html' | 'force' | 'queue' | 'jobs' | 'commandLine'>;

/** The options that are needed to read and describe stored campaigns. */
export type StoreOptions = Pick<LocalOptions, 'out' | 'commandLine'>;

/** The system that a campaign tests, and its known bugs. */
export interface CampaignSubject {
  readonly source: SystemSource;
  readonly system: System;
  readonly profile: Profile;
  readonly known: KnownBugs;
  /** Calls `body`, which may call code of the system, in the scope of the caller. */
  readonly runUserCode: <T>(body: () => T) => T;
}

/** For each signature of a known bug, the first file that shows it. */
export type KnownBugs = ReadonlyMap<string, string>;
