import type { FaultKind } from '../../../system-interface/system.ts';

/** Faults between clients and nodes. */
export const CLIENT_FAULTS: readonly FaultKind[] = ['client-loss', 'client-duplication', 'client-partition'];
