/**
 * Figures that only the HTML page of a campaign shows: distributions over the runs, the faults that occurred,
 * and the seed that first reached each goal. The memory is limited for any number of runs.
 */
import type { Outcome } from '../../run/run.ts';
import { Distribution } from './distribution.ts';
import type { FoldState } from './fold-schema.ts';
import type { RunMeasures } from './measured.ts';
import type { CampaignRecord } from './record.ts';

export type CampaignFigures = CampaignRecord['figures'];
export type FaultFigures = CampaignFigures['faults'][number];
export type NamedDistribution = CampaignFigures['distributions'][number];
export type FiguresState = FoldState['figures'];

type Unit = NamedDistribution['unit'];

/**
 * The maximum number of different names. Without it, a user's own system that names its measures differently
 * in each run could fill the memory.
 */
const MOST_NAMES = 100;

export class FiguresFold {
  private runs = 0;
  private readonly faults = new Map<string, { times: number; runs: number }>();
  private readonly spread = new Map<string, { readonly unit: Unit; readonly distribution: Distribution }>();
  private readonly goalsFirst = new Map<string, number>();

  /** Adds the next run. Runs must be added in the order of their seeds. */
  add(seed: number, { events, virtualUs, goals, measures = [] }: Outcome, { struck, answered }: RunMeasures): void {
    this.runs++;
    for (const [fault, times] of struck) this.countFault(fault, times, 1);
    this.distributionOf('events', 'times')?.add(events);
    this.distributionOf('virtual time', 'us')?.add(virtualUs);
    this.distributionOf('operations answered', 'times')?.add(answered);
    for (const { name, unit, value } of measures) this.distributionOf(name, unit)?.add(value);
    for (const [goal, count] of Object.entries(goals)) {
      if (count > 0 && !this.goalsFirst.has(goal)) this.goalsFirst.set(goal, seed);
    }
  }

  /** Adds the runs of another fold. They must follow the runs of this one. */
  append({ runs, faults, spread, goalsFirst }: FiguresState): void {
    this.runs += runs;
    for (const [fault, times, struckRuns] of faults) this.countFault(fault, times, struckRuns);
    for (const [name, unit, distribution] of spread) this.distributionOf(name, unit)?.merge(distribution);
    for (const [goal, seed] of goalsFirst) if (!this.goalsFirst.has(goal)) this.goalsFirst.set(goal, seed);
  }

  state(): FiguresState {
    return {
      runs: this.runs,
      faults: [...this.faults].map(([fault, { times, runs }]) => [fault, times, runs]),
      spread: [...this.spread].map(([name, { unit, distribution }]) => [name, unit, distribution.state()]),
      goalsFirst: [...this.goalsFirst],
    };
  }

  figures(situations: CampaignFigures['situations']): CampaignFigures {
    return {
      runs: this.runs,
      faults: [...this.faults]
        .map(([fault, counts]) => ({ fault, ...counts }))
        .sort((a, b) => (a.fault < b.fault ? -1 : 1)),
      distributions: [...this.spread].flatMap(([name, { unit, distribution }]) => {
        const figures = distribution.figures();
        return figures === null ? [] : [{ name, unit, ...figures }];
      }),
      goalsFirst: [...this.goalsFirst].map(([goal, seed]) => ({ goal, seed })),
      situations,
    };
  }

  private countFault(fault: string, times: number, runs: number): void {
    const known = this.faults.get(fault);
    if (known === undefined) {
      if (this.faults.size < MOST_NAMES) this.faults.set(fault, { times, runs });
      return;
    }
    known.times += times;
    known.runs += runs;
  }

  /** Returns undefined if there are already too many distributions. */
  private distributionOf(name: string, unit: Unit): Distribution | undefined {
    const known = this.spread.get(name);
    if (known !== undefined || this.spread.size >= MOST_NAMES) return known?.distribution;
    const distribution = new Distribution();
    this.spread.set(name, { unit, distribution });
    return distribution;
  }
}
