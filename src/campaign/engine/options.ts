/** The options of `runCampaign`. They have the meaning and the defaults of the options of `whitewater campaign`. */
import type { Json } from '../../kernel/plan-parts.ts';
import type { StopAt } from '../../run/cases/case-type.ts';
import type { CampaignSummary, FoundViolation } from '../results/summary-type.ts';
import type { CampaignEvent } from './events.ts';

/** All options can be omitted. Paths are relative to the current directory, which must not change meanwhile. */
export interface CampaignOptions extends DefiningOptions, CampaignHooks {
  /** The folder for the failing cases, for `campaign.json` and for the store. Default: `reports`. */
  readonly out?: string | undefined;
  /** Whether HTML pages are written to that folder too. Default: false. */
  readonly html?: boolean | undefined;
  /** Whether `html` may overwrite existing pages. Default: false. */
  readonly force?: boolean | undefined;
  /** The number of worker threads, from 1 to 512. It does not change the result. Default: one for each core. */
  readonly jobs?: number | undefined;
  /** The address of a Redis server whose workers run the seeds, such as `redis://HOST:6379`. Default: none. */
  readonly queue?: string | undefined;
  /** The number of a stored campaign to resume, or `last`. The store has its defining options, so give none of them. */
  readonly resume?: number | 'last' | undefined;
  /** Whether the latest stored campaign with the same options is resumed, if there is one. Default: false. */
  readonly continue?: boolean | undefined;
}

/** The options that decide the result of a campaign. */
export interface DefiningOptions {
  /**
   * The system under test: the name of a built-in one, the path of a module (`.js`, `.ts`) or of a library (`.so`,
   * `.wasm`), `pipe:COMMAND`, or `maelstrom:FILE`. Its code is executed. Default: `raft`.
   */
  readonly system?: string | undefined;
  /** The number of seeds, at least 1. Default: as many as `seconds` allows. */
  readonly seeds?: number | undefined;
  /** The time for running seeds, without shrinking (`--time`), up to 30 days. Default: 30, or no limit with `seeds`. */
  readonly seconds?: number | undefined;
  /** The first seed, from 0 to 2^52. Default: 0. */
  readonly from?: number | undefined;
  /** The profile that plans are drawn from. For `maelstrom:FILE`, it is the workload. Default: the system's first. */
  readonly profile?: string | undefined;
  /** The number of nodes that the cluster starts with, from 1 to 15. Default: drawn from the seed. */
  readonly nodes?: number | undefined;
  /** The id of a mutant (`--break`): the system with one rule broken on purpose. Default: none. */
  readonly mutant?: string | undefined;
  /**
   * Values that are the same in every run, such as `{ preVote: true, 'network.lossPpm': '5%' }`. A string is read like
   * the text after the `=` of `--set`. A list contains values of `--set`: `NAME=VALUE` or `FILE.json`. Default: none.
   */
  readonly set?: { readonly [name: string]: Json } | readonly string[] | undefined;
  /** Whether plans that led to new situations are varied, instead of drawing every plan anew. Default: false. */
  readonly guided?: boolean | undefined;
  /** Each run stops at the first violation of this class or a more severe one, or at its `end`. Default: `rule`. */
  readonly stopAt?: StopAt | undefined;
  /** Whether the campaign stops at the first new violation that `stopAt` names. Default: false. */
  readonly stopOnFirst?: boolean | undefined;
  /** The path of a case, or of a folder of cases, of known bugs. They count as `knownFailures`. Default: none. */
  readonly known?: string | undefined;
  /** The most attempts to shrink each kind of violation; 0 turns it off. Default: 5000, and fewer for long runs. */
  readonly shrinkAttempts?: number | undefined;
  /** Runs only part `index` (from 1) `of` several parts of `seeds`. The command `merge` joins the parts. */
  readonly shard?: { readonly index: number; readonly of: number } | undefined;
}

/** The options with which the caller observes and stops a campaign. */
export interface CampaignHooks {
  /**
   * Stops the campaign, as Ctrl-C stops the command. Running seeds get two more seconds. The results so far are stored,
   * and returned with `interrupted: true`; `resume` continues from there.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * Receives each event. The campaign continues without waiting for a returned promise. If the function throws or its
   * promise is rejected, the campaign stops as with `signal`, and `runCampaign` rejects with the error.
   */
  readonly onEvent?: ((event: CampaignEvent) => unknown) | undefined;
  /**
   * Called and awaited for the first violation of each new signature, after shrinking, unless the campaign was
   * interrupted. The store remembers completed calls, so a resumed campaign does not repeat them. If it throws,
   * `runCampaign` rejects with the error, and the resumed campaign repeats this call.
   */
  readonly onViolation?: ((violation: FoundViolation, summary: CampaignSummary) => unknown) | undefined;
}
