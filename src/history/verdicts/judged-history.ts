/** The input of a model: a recording, and the user's options. */
import type { FormatName } from '../formats/format-names.ts';
import type { Keying } from '../formats/keys.ts';
import type { Recording } from '../formats/recording.ts';
import type { Value } from '../judge/models.ts';
import type { Bounds } from '../judge/problem.ts';
import type { WorkloadOptions } from '../workloads/workload.ts';
import type { HistoryLevel } from './model-names.ts';
import type { Judged } from './verdict.ts';

/** The content of a store before it is written. */
export type Initial =
  | { readonly type: 'value'; readonly value: Value }
  /** The initial value of each key. Other keys contain null. */
  | { readonly type: 'keys'; readonly values: ReadonlyMap<string, Value> }
  /** Any values that explain the answers. */
  | { readonly type: 'any' };

export interface JudgeOptions extends Omit<WorkloadOptions, 'isLinearizable'> {
  readonly initial: Initial;
  readonly bounds: Bounds;
  readonly format: FormatName;
}

export interface JudgedHistory {
  readonly recording: Recording;
  readonly keying: Keying;
  readonly options: JudgeOptions;
}

export interface HistoryModel {
  readonly name: string;
  /** The default is the first one. Empty if the model has no levels. */
  readonly levels: readonly HistoryLevel[];
  /** Whether the user can set the initial content of the store. */
  readonly hasInitial: boolean;
  /** `level` is one of the model's levels, or null if it has none. */
  readonly judge: (subject: JudgedHistory, level: HistoryLevel | null) => Judged;
}
