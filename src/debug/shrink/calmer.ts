/** Simplifications of a plan that work for every system. */
import type { Plan } from '../../kernel/plan.ts';
import type { Latency } from '../../kernel/plan-parts.ts';
import type { Simplification } from '../../system-interface/system.ts';

export const worldSimplifications: readonly Simplification[] = [
  inNetwork('no loss', () => ({ lossPpm: 0 })),
  inNetwork('no duplicates', () => ({ duplicatePpm: 0 })),
  inNetwork('partitions drop messages in flight', () => ({ cutLossPpm: 1_000_000 })),
  inNetwork('messages can overtake others', () => ({ fifo: false })),
  inNetwork('unlimited bandwidth', ({ bulkBandwidth }) => ({
    bandwidth: 0,
    ...(bulkBandwidth === undefined ? {} : { bulkBandwidth: 0 }),
  })),
  inNetwork('no late messages', ({ latency }) => ({ latency: { ...latency, tailPpm: 0 } })),
  inNetwork('constant message latency', ({ latency }) => ({ latency: exactly(latency) })),
  inDisk('no torn writes', () => ({ tornPpm: 0 })),
  inDisk('no late syncs', ({ sync }) => ({ sync: { ...sync, tailPpm: 0 } })),
  inDisk('constant sync time', ({ sync }) => ({ sync: exactly(sync) })),
  { name: 'no clock drift', apply: (plan) => ({ ...plan, clocks: { driftPpm: {} } }) },
  { name: 'no operator', apply: withoutOperator },
  inWorkload('no clients', () => ({ clients: 0 })),
  inWorkload('clients wait for answers', () => ({ loop: 'closed' })),
  inWorkload('constant pace of clients', ({ pace }) => ({ pace: exactly(pace) })),
  inWorkload('constant request latency', ({ latency }) => ({ latency: exactly(latency) })),
  inWorkload('one client', ({ clients }) => ({ clients: Math.min(1, clients) })),
  inWorkload('two clients', ({ clients }) => ({ clients: Math.min(2, clients) })),
];

function exactly({ medianUs }: Latency): Latency {
  return { minUs: medianUs, medianUs, tailPpm: 0, maxUs: medianUs };
}

type Part<T> = (part: T) => Partial<T>;

function inNetwork(name: string, change: Part<Plan['network']>): Simplification {
  return { name, apply: (plan) => ({ ...plan, network: { ...plan.network, ...change(plan.network) } }) };
}

function inDisk(name: string, change: Part<Plan['disk']>): Simplification {
  return { name, apply: (plan) => ({ ...plan, disk: { ...plan.disk, ...change(plan.disk) } }) };
}

function inWorkload(name: string, change: Part<Plan['workload']>): Simplification {
  return { name, apply: (plan) => ({ ...plan, workload: { ...plan.workload, ...change(plan.workload) } }) };
}

function withoutOperator(plan: Plan): Plan {
  const { operator: _operator, ...workload } = plan.workload;
  return { ...plan, workload };
}
