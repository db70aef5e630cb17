/** How plans are drawn: one profile for each workload. A run has faults only if the setting `nemesis` names some. */
import type { Fault } from '../../kernel/plan.ts';
import type { Side, WorkloadSettings } from '../../kernel/plan-parts.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { FaultKind, Profile, SystemSwarm } from '../../system-interface/system.ts';
import type { Maelstrom, MaelstromSettings, NemesisName } from './vocabulary.ts';
import { WORKLOAD_NAMES, type WorkloadName } from './workloads/workload-names.ts';
import { WORKLOADS } from './workloads/workloads.ts';

/** A client asks at most this many nodes for one request. */
const MOST_ATTEMPTS = 5;
const DEFAULT_WORKLOAD: WorkloadName = 'lin-kv';
/** The default number of nodes and of clients. */
export const NODES = 5;
/** Faults last for a part of this time, or up to three times as long. */
const REACTION_US: Micros = 1_000_000;
const RUN_S = 10;
const RECOVERY_US: Micros = 10_000_000;
/** These workloads need time to converge before the final reads. */
const CONVERGING: readonly WorkloadName[] = ['broadcast', 'g-set', 'g-counter', 'pn-counter'];
/** How long the final requests may take, with all repetitions. */
const ANSWERS_US: Micros = 30_000_000;
/** As in Maelstrom, an operation without an answer has an unknown result after this time. */
export const TIMEOUT_US: Micros = 5_000_000;
/** Clients that give up sooner send more requests during a fault. */
const TIMEOUTS_US: readonly Micros[] = [1_000_000, TIMEOUT_US];
/** Requests of all clients together. */
export const DEFAULT_RATE = 20;

const KINDS: { readonly [name in NemesisName]: readonly FaultKind[] } = {
  // Single links are cut too, as in Jepsen: then each node reaches a majority, but not all reach the same one.
  'partition': ['partition', 'one-way-cut'],
  'crash': ['crash', 'attack'],
  'pause': ['pause'],
  'loss': ['loss'],
  'duplication': ['duplication'],
  'clock': ['drift', 'jump'],
  'slow-disk': ['slow-disk'],
};

export const maelstromSwarm: SystemSwarm<Maelstrom> = {
  nodes: (_stream, size) => Array.from({ length: size + 1 }, (_, i) => i),
  settings: (_stream, _pace, nodes, size) => ({ ...settingsOf(DEFAULT_WORKLOAD, serviceOf(nodes, size)) }),
  mix: (stream) => ({ readPpm: stream.pick([200_000, 500_000]), keys: stream.pick([1, 2, 3]) }),
  workload: (stream, usual): WorkloadSettings => ({
    ...usual,
    clients: NODES,
    loop: 'closed',
    pace: paceOf(NODES, DEFAULT_RATE),
    timeoutUs: stream.pick(TIMEOUTS_US),
    attempts: MOST_ATTEMPTS,
    retryUnknown: false,
    attemptsPerNode: 1000,
  }),
  reactionUs: () => REACTION_US,
  recoveryUs: ({ recoveryUs }) => recoveryUs + ANSWERS_US,
  faults: ({ nemesis }) => nemesis.flatMap((name) => KINDS[name]),
  /** Nodes crash around a write or an answer, and restart soon. */
  attacks: (stream) =>
    Array.from({ length: 1 + stream.below(stream.pick([4, 20])) }, (): Fault => {
      const point = stream.pick(['write', 'answer', 'send', 'seldom', 'seldom', 'seldom']);
      const side = stream.pick<Side>(point === 'write' ? ['before', 'after', 'durable'] : ['before', 'after']);
      const downUs = 1 + stream.below(REACTION_US / stream.pick([1, 10, 100]));
      return {
        type: 'crash',
        node: 'subject',
        downUs,
        when: { point, nth: 1 + stream.below(stream.pick([10, 100])), side },
      };
    }),
};

export const maelstromProfiles: readonly Profile<Maelstrom>[] = [
  DEFAULT_WORKLOAD,
  ...WORKLOAD_NAMES.filter((name) => name !== DEFAULT_WORKLOAD),
].map((name) => ({
  name,
  description: WORKLOADS[name].description,
  sizes: [NODES],
  faults: [],
  chaos: [RUN_S, RUN_S],
  alwaysLong: true,
  swarm: { settings: (_stream, _pace, nodes, size) => ({ ...settingsOf(name, serviceOf(nodes, size)) }) },
}));

/** The services run on an additional node. */
function serviceOf(nodes: readonly NodeId[], size: number): NodeId | null {
  return nodes[size] ?? null;
}

function settingsOf(workload: WorkloadName, services: NodeId | null): MaelstromSettings {
  const recoveryUs = CONVERGING.includes(workload) ? RECOVERY_US : 0;
  return {
    workloadName: workload,
    services,
    nemesis: [],
    topology: 'grid',
    consistency: 'strict-serializable',
    availability: 0,
    recoveryUs,
  };
}

/** The time between two requests of a client, so that all of them together send so many per second. */
export function paceOf(clients: number, rate: number): WorkloadSettings['pace'] {
  const medianUs = Math.max(1, Math.round((clients * 1_000_000) / rate));
  return { minUs: Math.floor(medianUs / 2), medianUs, tailPpm: 0, maxUs: 2 * medianUs };
}
