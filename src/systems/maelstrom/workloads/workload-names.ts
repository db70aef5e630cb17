/**
 * The names of Maelstrom's workloads. They are separate, so that the command line can use them without loading the
 * workloads.
 */

export const WORKLOAD_NAMES = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'kafka',
  'txn-list-append',
  'txn-rw-register',
] as const;
export type WorkloadName = (typeof WORKLOAD_NAMES)[number];
