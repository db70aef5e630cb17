/**
 * The trials of all experiments. They are plain data and pure functions, so that any worker thread can run
 * any trial.
 */
import { unreachable } from '../base/assert.ts';
import { failover, type FailoverSample, type FailoverTrial } from './failover.ts';
import { readChaos, type ReadChaosSample, type ReadChaosTrial } from './read-chaos.ts';
import { readCosts, type ReadCostsSample, type ReadCostsTrial } from './read-costs.ts';
import { service, type ServiceSample, type ServiceTrial } from './service.ts';

export type Trial = FailoverTrial | ServiceTrial | ReadCostsTrial | ReadChaosTrial;
export type Sample = FailoverSample | ServiceSample | ReadCostsSample | ReadChaosSample;

export function runTrial(trial: Trial): Sample {
  switch (trial.type) {
    case 'failover':
      return failover(trial);
    case 'service':
      return service(trial);
    case 'read-costs':
      return readCosts(trial);
    case 'read-chaos':
      return readChaos(trial);
    default:
      return unreachable(trial);
  }
}

/** A list of trials, and the evaluation of their results. */
export interface Experiment<Result> {
  readonly trials: readonly Trial[];
  /** Evaluates the results. `samples` has one element for each trial, in the same order. */
  fold(samples: readonly Sample[]): Result;
}

/** Returns the samples of one type. */
export function samplesOf<Type extends Sample['type']>(
  samples: readonly Sample[],
  type: Type,
): readonly (Sample & { readonly type: Type })[] {
  return samples.filter((sample): sample is Sample & { readonly type: Type } => sample.type === type);
}
