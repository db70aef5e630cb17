/**
 * The cases that benchmarks run: seeds of the default profile with five nodes, and a fault-free cluster for
 * comparison with other simulators.
 */
import { at } from '../../src/base/assert.ts';
import type { Fault } from '../../src/kernel/plan.ts';
import type { Latency } from '../../src/kernel/plan-parts.ts';
import type { Case } from '../../src/run/cases/case-type.ts';
import { drawCase } from '../../src/run/plans/swarm.ts';
import { programVersion } from '../../src/run/version.ts';
import { raftSystem } from '../../src/systems/raft/system.ts';

const millisecond: Latency = { minUs: 500, medianUs: 1_000, tailPpm: 0, maxUs: 2_000 };

/** Returns the case of a seed of the default profile. */
export function chaosCase(seed: number, nodes = 5): Case {
  return drawCase(raftSystem, at(raftSystem.profiles, 0), seed, 'rule', { nodes });
}

/** Returns a case whose chaos lasts `times` as long. Its timed faults are repeated. */
export function repeated(testCase: Case, times: number): Case {
  const { plan } = testCase;
  const { chaosUs } = plan.phases;
  const faults = plan.faults.flatMap((fault): Fault[] =>
    'at' in fault ? Array.from({ length: times }, (_, i) => ({ ...fault, at: fault.at + i * chaosUs })) : [fault],
  );
  const phases = { ...plan.phases, chaosUs: times * chaosUs };
  return { ...testCase, maxEvents: times * testCase.maxEvents, plan: { ...plan, faults, phases } };
}

/**
 * Returns a case with five nodes and no faults for `seconds` of virtual time. The election timeout is 100 to
 * 200 ms and the heartbeat interval 50 ms, which causes 160 messages per virtual second. Clients send
 * `requestsPerSecond` requests without waiting for answers.
 */
export function calmCase(seconds: number, requestsPerSecond: number, snapshotEntries = 0): Case {
  const clients = requestsPerSecond === 0 ? 0 : 4;
  const paceUs = requestsPerSecond === 0 ? 1_000_000 : Math.floor((clients * 1_000_000) / requestsPerSecond);
  return {
    formatVersion: 1,
    programVersion,
    plan: {
      seed: 'calm',
      system: 'raft',
      nodes: [1, 2, 3, 4, 5],
      settings: {
        electionTimeoutMinUs: 100_000,
        electionTimeoutMaxUs: 200_000,
        heartbeatUs: 50_000,
        maxBatchEntries: 64,
        maxInFlight: 16,
        noOp: true,
        preVote: true,
        checkQuorum: true,
        snapshotEntries,
      },
      network: {
        latency: millisecond,
        lossPpm: 0,
        duplicatePpm: 0,
        cutLossPpm: 0,
        fifo: false,
        bandwidth: 0,
        held: false,
      },
      disk: { sync: millisecond, tornPpm: 0 },
      clocks: { driftPpm: {} },
      workload: {
        clients,
        loop: 'open',
        pace: { minUs: paceUs, medianUs: paceUs, tailPpm: 0, maxUs: paceUs },
        timeoutUs: 400_000,
        attempts: 4,
        backoffUs: 10_000,
        retryUnknown: true,
        latency: millisecond,
        mix: { keys: 10, readPpm: 500_000 },
      },
      faults: [],
      phases: { chaosUs: seconds * 1_000_000, calmUs: 0 },
    },
    choices: { fallback: 'seeded', overrides: {} },
    maxEvents: 100_000_000,
    stopAt: 'rule',
  };
}

/** Returns a similar case with 100 requests per second, in which one node restarts every half second. */
export function restartingCase(seconds: number, snapshotEntries: number): Case {
  const calm = calmCase(seconds, 100, snapshotEntries);
  const { plan } = calm;
  const faults: Fault[] = [];
  for (let i = 1; i < 2 * seconds; i++) {
    faults.push({ at: i * 500_000, type: 'crash', node: 1 + (i % plan.nodes.length), downUs: 100_000 });
  }
  return { ...calm, plan: { ...plan, faults } };
}
