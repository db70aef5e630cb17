/** The module `perf_hooks`, with the clock of the machine. */
import { host } from '../host.ts';
import { nowMs } from '../globals/date.ts';

interface Entry {
  readonly name: string;
  readonly entryType: 'mark' | 'measure';
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

export function performanceHooks(): unknown {
  const now = (): number => host.monotonicNs() / 1e6;
  const timeOrigin = nowMs() - Math.floor(now());
  let entries: Entry[] = [];
  const add = (entry: Entry): Entry => {
    entries.push(entry);
    return entry;
  };
  const startOf = (name: string): number => entries.findLast((entry) => entry.name === name)?.startTime ?? 0;
  const clear =
    (type: string) =>
    (name?: string): void => {
      entries = entries.filter((entry) => entry.entryType !== type || (name !== undefined && entry.name !== name));
    };
  const performance = {
    now,
    timeOrigin,
    toJSON: () => ({ timeOrigin }),
    timerify: (callback: unknown) => callback,
    mark: (name: string, options: { readonly detail?: unknown; readonly startTime?: number } = {}) =>
      add({
        name,
        entryType: 'mark',
        startTime: options.startTime ?? now(),
        duration: 0,
        detail: options.detail ?? null,
      }),
    measure: (name: string, from?: string, to?: string) => {
      const startTime = from === undefined ? 0 : startOf(from);
      return add({
        name,
        entryType: 'measure',
        startTime,
        duration: (to === undefined ? now() : startOf(to)) - startTime,
        detail: null,
      });
    },
    clearMarks: clear('mark'),
    clearMeasures: clear('measure'),
    getEntries: () => [...entries],
    getEntriesByName: (name: string) => entries.filter((entry) => entry.name === name),
    getEntriesByType: (type: string) => entries.filter((entry) => entry.entryType === type),
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
  };
  class PerformanceObserver {
    observe(): void {}

    disconnect(): void {}
  }
  const monitorEventLoopDelay = (): unknown => ({
    enable: () => true,
    disable: () => true,
    reset: () => {},
    min: 0,
    max: 0,
    mean: 0,
    stddev: 0,
    percentile: () => 0,
  });
  return { performance, PerformanceObserver, monitorEventLoopDelay, constants: {} };
}
