/** All workloads by name. */
import { gCounter, pnCounter } from './counters.ts';
import { kafka } from './kafka.ts';
import { linKv } from './lin-kv.ts';
import { broadcast, gSet } from './sets.ts';
import { echo, uniqueIds } from './single.ts';
import { txnListAppend, txnRwRegister } from './transactions.ts';
import type { MaelstromWorkload } from './workload.ts';
import type { WorkloadName } from './workload-names.ts';

export const WORKLOADS: { readonly [name in WorkloadName]: MaelstromWorkload } = {
  echo,
  'unique-ids': uniqueIds,
  broadcast,
  'g-set': gSet,
  'g-counter': gCounter,
  'pn-counter': pnCounter,
  'lin-kv': linKv,
  kafka,
  'txn-list-append': txnListAppend,
  'txn-rw-register': txnRwRegister,
};
