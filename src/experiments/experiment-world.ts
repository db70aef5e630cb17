/**
 * The clusters that experiments run in. The network and the disks have a given speed, and there are no faults
 * except those that the experiment injects. All durations are whole microseconds.
 */
import { type ConsensusSettings, defaultSettings } from '../consensus/log/settings.ts';
import type { Latency, Ppm, WorkloadSettings } from '../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../protocol.ts';
import type { Case } from '../run/cases/case-type.ts';
import { caseOf } from '../run/plans/swarm.ts';

export interface ExperimentWorld extends Pick<
  ConsensusSettings,
  'heartbeatUs' | 'electionTimeoutMinUs' | 'electionTimeoutMaxUs'
> {
  readonly nodes: number;
  /** The latency of a message from one node to another. */
  readonly oneWay: Latency;
  readonly sync: Latency;
  readonly lossPpm: Ppm;
}

/** The Raft settings that experiments can change. */
export type Extensions = Partial<
  Pick<ConsensusSettings, 'noOp' | 'preVote' | 'checkQuorum' | 'leaseReads' | 'maxClockDriftPpm'>
>;

/** Creates a case without a fixed end. The caller of the simulator decides when the run ends. */
export function endlessCase(
  world: ExperimentWorld,
  seed: string,
  workload: WorkloadSettings,
  extensions: Extensions = {},
): Case {
  const { heartbeatUs, electionTimeoutMinUs, electionTimeoutMaxUs, oneWay, sync, lossPpm } = world;
  const settings: ConsensusSettings = {
    ...defaultSettings,
    heartbeatUs,
    electionTimeoutMinUs,
    electionTimeoutMaxUs,
    ...extensions,
  };
  const testCase = caseOf(
    {
      seed,
      system: 'raft',
      nodes: nodesOf(world),
      settings: { ...settings },
      network: {
        latency: oneWay,
        lossPpm,
        duplicatePpm: 0,
        cutLossPpm: 1_000_000,
        fifo: false,
        bandwidth: 0,
        held: false,
      },
      disk: { sync, tornPpm: 0 },
      clocks: { driftPpm: {} },
      workload,
      faults: [],
      phases: { chaosUs: Infinity, calmUs: 0 },
    },
    'end',
  );
  return { ...testCase, maxEvents: MOST_EVENTS };
}

/** The maximum number of events. Normal trials need far fewer; others are reported as unfinished. */
const MOST_EVENTS = 5_000_000;

export function nodesOf({ nodes }: ExperimentWorld): readonly NodeId[] {
  return Array.from({ length: nodes }, (_, i) => i + 1);
}

/** Returns a uniform distribution of latencies, without slow outliers. */
export function uniform(minUs: Micros, maxUs: Micros): Latency {
  return { minUs, medianUs: Math.floor((minUs + maxUs) / 2), tailPpm: 0, maxUs };
}

/** No clients: all requests come from the experiment itself. Other workloads change these settings. */
export const NO_CLIENTS: WorkloadSettings = {
  clients: 0,
  loop: 'closed',
  pace: uniform(1000, 1000),
  timeoutUs: 1_000_000,
  backoffUs: 10_000,
  attempts: 1,
  retryUnknown: false,
  latency: uniform(100, 100),
  mix: { keys: 1, readPpm: 0 },
};
