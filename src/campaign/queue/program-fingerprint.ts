/**
 * Identifies a program by its version and by the behaviour of its systems. A worker with a different program
 * would run different cases for the same seeds, so it must use another queue.
 */
import { Digest } from '../../base/digest.ts';
import { programVersion } from '../../run/version.ts';
import { variantsOf } from '../../system-interface/variants.ts';
import { systems } from '../../systems/registry.ts';
import { runBatch } from '../workers/batch.ts';

/**
 * The number of seeds of each system that are run for the fingerprint. A change of the program is very likely
 * to change one of them.
 */
const TRIED = 3;

let fingerprint: string | null = null;

/** Returns 16 hexadecimal digits. The first call runs seeds, and takes a fraction of a second. */
export function programFingerprint(): string {
  fingerprint ??= computeFingerprint();
  return fingerprint;
}

function computeFingerprint(): string {
  const digest = new Digest();
  digest.text(programVersion);
  for (const system of systems()) {
    digest.text(system.name);
    for (const { name } of system.profiles) digest.text(name);
    for (const { id } of variantsOf(system)) digest.text(id);
    const spec = {
      source: { type: 'name', name: system.name },
      profile: system.profiles[0]?.name ?? '',
      stopAt: 'end',
      swarm: {},
    } as const;
    const { results } = runBatch({ spec, from: 0, count: TRIED }, system);
    for (const result of results) digest.text(result.type === 'ran' ? result.outcome.digest : result.reason);
  }
  return digest.hex();
}
