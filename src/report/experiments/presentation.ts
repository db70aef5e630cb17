/**
 * The result of an experiment as text, tables and charts. The terminal, the page and the files all show this.
 */
import type { Distribution } from '../../base/statistics.ts';
import { type Plot, plotOf, type Tone } from '../html/parts.ts';
import type { Column } from '../terminal/table.ts';

export interface Presentation {
  /** The name of the experiment. The names of its files begin with it. */
  readonly name: string;
  readonly title: string;
  /** The result in a few words. */
  readonly verdict: { readonly word: string; readonly tone: Tone };
  /** How it was measured: one paragraph each. */
  readonly conditions: readonly string[];
  readonly tables: readonly PresentedTable[];
  /** What the figures mean: one paragraph each. */
  readonly words: readonly string[];
  readonly charts: readonly Chart[];
  /** All figures, for the CSV file. */
  readonly data: { readonly head: readonly string[]; readonly rows: readonly (readonly Cell[])[] };
}

export type Cell = string | number | boolean | null;

export interface PresentedTable {
  readonly caption: string;
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly string[])[];
}

export interface Chart extends Plot {
  /** Part of the file name. */
  readonly name: string;
}

export function chartOf(name: string, caption: string, draw: (width: number) => string): Chart {
  return { name, ...plotOf(caption, draw) };
}

/**
 * Formats milliseconds as `1,199`, `43.7` or `0.28`. Larger values have fewer decimals, and values from 100
 * on have none.
 */
export function msText(ms: number): string {
  if (ms >= 99.95) return String(Math.round(ms)).replaceAll(/\B(?=(\d{3})+$)/g, ',');
  if (ms === 0) return '0';
  return ms >= 9.995 ? ms.toFixed(1) : ms.toFixed(2);
}

/** Formats a value that the user has chosen, without rounding it to three digits. */
export function plainMs(ms: number): string {
  return Number.isInteger(ms) ? msText(Math.max(ms, 0)).replace(/\.0+$/, '') : String(Number(ms.toFixed(3)));
}

/** Formats microseconds as milliseconds, and a missing value as `-`. */
export function usText(us: number | null | undefined): string {
  return us === null || us === undefined ? '-' : msText(us / 1000);
}

/** The percentiles, the maximum and the mean of a distribution, for the CSV file. */
export function distributionCells(distribution: Distribution | null): readonly Cell[] {
  if (distribution === null) return [null, null, null, null, null];
  const { p50, p90, p99, max, mean } = distribution;
  return [p50, p90, p99, max, mean];
}
