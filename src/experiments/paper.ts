/**
 * The election times that the Raft paper reports (Fig. 16), measured with five nodes of LogCabin. All times
 * are in milliseconds. The figure shows only distributions; these numbers come from the data behind it.
 */
export interface PaperRow {
  /** The name in the legend of the figure. */
  readonly name: string;
  readonly electionMinMs: number;
  readonly electionMaxMs: number;
  readonly trials: number;
  /** Percentiles. `p99` is null for a row of only 100 trials. */
  readonly p50: number;
  readonly p90: number;
  readonly p99: number | null;
  readonly max: number;
  readonly mean: number;
  /** The plot that contains the row: one compares how much the timeouts vary, the other how long they are. */
  readonly plot: 'spread' | 'length';
}

export const FIGURE_16: readonly PaperRow[] = [
  row('spread', 150, 150, 100, [41_110, 84_949, null, 528_108, 56_936]),
  row('spread', 150, 151, 1000, [1199, 3132, 6013, 8232, 1540]),
  row('spread', 150, 155, 1000, [287, 609, 1242, 2143, 346]),
  row('spread', 150, 175, 1000, [141, 291, 467, 610, 164]),
  row('spread', 150, 200, 1000, [146, 193, 352, 513, 156]),
  row('spread', 150, 300, 1000, [171, 244, 415, 603, 181]),
  row('length', 12, 24, 1000, [30, 53, 87, 152, 35]),
  row('length', 25, 50, 1000, [43, 74, 119, 276, 48]),
  row('length', 50, 100, 1000, [67, 96, 169, 253, 72]),
  row('length', 100, 200, 1000, [120, 166, 277, 335, 126]),
];

function row(
  plot: PaperRow['plot'],
  electionMinMs: number,
  electionMaxMs: number,
  trials: number,
  [p50, p90, p99, max, mean]: readonly [number, number, number | null, number, number],
): PaperRow {
  return {
    name: `${electionMinMs}-${electionMaxMs}`,
    electionMinMs,
    electionMaxMs,
    trials,
    p50,
    p90,
    p99,
    max,
    mean,
    plot,
  };
}
