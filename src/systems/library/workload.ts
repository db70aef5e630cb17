/** The requests of a library's clients. Without ReadIndex, tests after the heal read through the log. */
import { keyValueWorkload } from '../../consensus/clients/workload.ts';
import type { ConsensusSettings } from '../../consensus/log/settings.ts';
import type { Workload } from '../../kernel/workload.ts';
import type { Parsed } from '../../system-interface/system.ts';
import type { LibraryFeature } from './library.ts';

export function libraryWorkload(
  mix: unknown,
  settings: ConsensusSettings | undefined,
  features: readonly LibraryFeature[],
): Parsed<Workload> {
  const parsed = keyValueWorkload(mix, settings);
  if (!parsed.ok || canRead(features)) return parsed;
  return { ok: true, value: { ...parsed.value, probes: PROBES, reads: () => [] } };
}

/** Whether nodes can answer reads that are not in the log. */
export function canRead(features: readonly LibraryFeature[]): boolean {
  return features.includes('reads') || features.includes('leases');
}

const PROBES = [
  { type: 'get', key: 'probe' },
  { type: 'put', key: 'probe', value: 'alive' },
] as const;
