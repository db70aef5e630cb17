/** The list of all experiments. */
import { electionTimeouts } from '../../experiments/election-timeouts.ts';
import { reads } from '../../experiments/reads.ts';
import { timing, type TimingRequest } from '../../experiments/timing.ts';
import type { Experiment, Sample, Trial } from '../../experiments/trial.ts';
import { presentElectionTimeouts } from './election-timeouts.ts';
import type { Presentation } from './presentation.ts';
import { presentReads } from './reads.ts';
import { presentTiming } from './timing.ts';

/** The options of the command. Each experiment ignores those that it does not use. */
export interface ExperimentAsked {
  /** The number of trials; `seedsAre` says what is counted. Undefined means the default of the experiment. */
  readonly seeds: number | undefined;
  readonly from: number;
  readonly timing: Omit<TimingRequest, 'seeds' | 'from'>;
}

export interface PlannedExperiment {
  readonly trials: readonly Trial[];
  conclude(samples: readonly Sample[]): { readonly result: object; readonly presentation: Presentation };
}

export interface CatalogEntry {
  readonly name: string;
  /** What the experiment measures, as half a sentence. */
  readonly tells: string;
  /** The meaning of `--seeds`, and its default. */
  readonly seedsAre: string;
  readonly usualSeeds: number;
  plan(asked: ExperimentAsked): PlannedExperiment;
}

const USUAL = { electionTimeouts: 1000, timing: 300, reads: 200 } as const;

export const EXPERIMENTS: readonly CatalogEntry[] = [
  {
    name: 'election-timeouts',
    tells: 'how long a cluster has no leader after a crash, compared with Figure 16 of the Raft paper',
    seedsAre: 'trials for each row',
    usualSeeds: USUAL.electionTimeouts,
    plan: ({ seeds = USUAL.electionTimeouts, from }) => planned(electionTimeouts(seeds, from), presentElectionTimeouts),
  },
  {
    name: 'timing',
    tells: 'whether a heartbeat interval and election timeouts are sensible, compared with similar settings',
    seedsAre: 'trials for each setting',
    usualSeeds: USUAL.timing,
    plan: ({ seeds = USUAL.timing, from, timing: asked }) => planned(timing({ ...asked, seeds, from }), presentTiming),
  },
  {
    name: 'reads',
    tells: 'what each of the five ways to read costs, and how often it returns stale data, compared with the theory',
    seedsAre: 'runs with faults for each way to read',
    usualSeeds: USUAL.reads,
    plan: ({ seeds = USUAL.reads, from }) => planned(reads(seeds, from), presentReads),
  },
];

function planned<Result extends object>(
  experiment: Experiment<Result>,
  present: (result: Result) => Presentation,
): PlannedExperiment {
  return {
    trials: experiment.trials,
    conclude(samples) {
      const result = experiment.fold(samples);
      return { result, presentation: present(result) };
    },
  };
}
