/**
 * Measures the coverage of a campaign: how many runs reached each situation, how many situations were still
 * new near the end, and an estimate of how many were never reached. Runs must be added in order. The number
 * of distinct situations is limited, and reaching the limit is reported.
 */
import { at } from '../../base/assert.ts';
import type { CoverageFigures } from './summary-type.ts';

/** The maximum number of distinct situations. Each takes about 60 bytes. */
const MOST_STATES = 500_000;

/** The runs that reach a situation are counted only up to this number, because the figures need no more. */
const MOST_RUNS_OF_RARE_STATE = 3;

/** The number of parts in `newStatesByTenth`. */
const PARTS = 10;

/** The maximum number of points of the curve, which is enough for a plot. */
const POINTS = 200;

export class Coverage {
  private readonly mostStates: number;
  /**
   * The index of each state in the lists below. They are in the order in which the states were first reached.
   */
  private readonly places = new Map<number, number>();
  private readonly counts: number[] = [];
  /** The run, from 0, that first reached each state. The list is ascending. */
  private readonly firstRuns: number[] = [];
  /**
   * For each run, the number of its states that no other run has reached. Runs without such states are
   * omitted.
   */
  private readonly lonely = new Map<number, number>();
  private seenOnce = 0;
  private seenTwice = 0;
  private runs = 0;
  private full = false;

  constructor(mostStates = MOST_STATES) {
    this.mostStates = mostStates;
  }

  /** Adds the situations of the next run. Each must occur only once in `states`. */
  add(states: readonly number[]): void {
    const run = this.runs++;
    for (const state of states) {
      const place = this.places.get(state);
      if (place === undefined) this.enter(state, run);
      else this.count(place);
    }
  }

  runsWith(state: number): number {
    const place = this.places.get(state);
    return place === undefined ? 0 : at(this.counts, place);
  }

  /**
   * Returns the situations of the last added run that can change the figures, which are those that at most
   * three runs reached. Adding only these, run by run, gives the same figures and the same curve. Only the
   * counts of frequent situations differ.
   */
  rareStates(states: readonly number[]): readonly number[] {
    return states.filter((state) => this.runsWith(state) <= MOST_RUNS_OF_RARE_STATE);
  }

  /** `independent` means that no run depends on the results of earlier runs. */
  figures(independent: boolean): CoverageFigures {
    const { runs, seenOnce, seenTwice, full } = this;
    return {
      runs,
      states: this.counts.length,
      newStatesByTenth: this.newStatesByTenth(),
      seenOnce,
      seenTwice,
      estimate: independent && runs > 0 && !full ? this.estimate() : null,
      full,
    };
  }

  /**
   * Returns how many situations were reached after different numbers of runs, at regular distances. The first
   * point is `[0, 0]`.
   */
  curve(): readonly (readonly [runs: number, states: number])[] {
    const { runs, firstRuns } = this;
    const parts = Math.min(POINTS, runs);
    const points: [number, number][] = [[0, 0]];
    let states = 0;
    for (let part = 1; part <= parts; part++) {
      const until = Math.floor((runs * part) / parts);
      while (states < firstRuns.length && at(firstRuns, states) < until) states++;
      points.push([until, states]);
    }
    return points;
  }

  private enter(state: number, run: number): void {
    if (this.counts.length >= this.mostStates) {
      this.full = true;
      return;
    }
    this.places.set(state, this.counts.push(1) - 1);
    this.firstRuns.push(run);
    this.lonely.set(run, (this.lonely.get(run) ?? 0) + 1);
    this.seenOnce++;
  }

  private count(place: number): void {
    const count = at(this.counts, place) + 1;
    this.counts[place] = count;
    if (count === 3) this.seenTwice--;
    if (count !== 2) return;
    this.seenOnce--;
    this.seenTwice++;
    const run = at(this.firstRuns, place);
    const left = (this.lonely.get(run) ?? 0) - 1;
    if (left === 0) this.lonely.delete(run);
    else this.lonely.set(run, left);
  }

  private newStatesByTenth(): readonly number[] {
    const tenths = Array.from({ length: PARTS }, () => 0);
    let part = 0;
    for (const run of this.firstRuns) {
      while (run >= Math.floor((this.runs * (part + 1)) / PARTS)) part++;
      tenths[part] = at(tenths, part) + 1;
    }
    return tenths;
  }

  /**
   * The probability of a new situation is the share of runs that reached a situation which no other run
   * reached. This is Good's estimate (Good 1953, Biometrika 40:237), applied to whole runs. The number of
   * unseen situations is the Chao2 estimate in its bias-corrected form, which is also defined if no situation
   * was seen twice (Chao 1987, Biometrics 43:783; Chao 2005, "Species estimation and applications"). It is a
   * lower bound. Böhme 2018, "STADS", ACM TOSEM 27:2, shows that such estimates apply to fuzzing.
   */
  private estimate(): CoverageFigures['estimate'] {
    const { runs, seenOnce, seenTwice, lonely } = this;
    const unseen = (((runs - 1) / runs) * (seenOnce * (seenOnce - 1))) / (2 * (seenTwice + 1));
    return { chanceOfNew: Math.round((10_000 * lonely.size) / runs) / 10_000, unseenAtLeast: Math.round(unseen) };
  }
}
