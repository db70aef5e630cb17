/** Words for the settings and figures of `timing`, which its tables and its advice share. */
import type { TimingRow } from '../../experiments/timing.ts';
import { grouped } from '../terminal/table.ts';
import { plainMs } from './presentation.ts';

export function spanText(seconds: number): string {
  if (seconds >= 2 * 86_400) return `${grouped(seconds / 86_400)} days`;
  if (seconds >= 7200) return `${grouped(seconds / 3600)} hours`;
  return seconds >= 120 ? `${grouped(seconds / 60)} minutes` : `${grouped(seconds)} s`;
}

export function settingText({
  electionMinMs,
  electionMaxMs,
}: Pick<TimingRow, 'electionMinMs' | 'electionMaxMs'>): string {
  return `${plainMs(electionMinMs)} to ${plainMs(electionMaxMs)} ms`;
}

/** The changes as a table shows them. The JSON and CSV output keep the names of the experiment. */
const CHANGES: ReadonlyMap<string | null, string> = new Map([
  [null, 'your setting'],
  ['half as long timeouts', 'timeouts half as long'],
  ['twice as long timeouts', 'timeouts twice as long'],
  ['all twice as fast', 'everything twice as fast'],
  ['all five times as fast', 'everything 5 times as fast'],
  ['timeouts a quarter as spread', 'timeout range 1/4 as wide'],
  ['timeouts twice as spread', 'timeout range twice as wide'],
]);

export function changeText({ change }: Pick<TimingRow, 'change'>): string {
  return CHANGES.get(change) ?? change ?? '';
}

export function splitText({ splits, failures }: TimingRow): string {
  return failures === 0 ? '-' : `${((100 * splits) / failures).toFixed(1)} %`;
}

/** A share of all time: in percent, or as seconds per month if it is small. */
export function shareText(share: number): string {
  const secondsPerMonth = share * 30 * 86_400;
  if (share >= 0.01) return `${(100 * share).toFixed(1)} %`;
  return secondsPerMonth >= 100 ? `${grouped(secondsPerMonth)} s/month` : `${secondsPerMonth.toFixed(2)} s/month`;
}
