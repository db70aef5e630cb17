/**
 * Converts the options of a scenario's cluster into a plan. Times are in milliseconds in the options, and in
 * microseconds in the plan.
 */
import type { Command } from '../../consensus/log/command.ts';
import { ascending, type Configuration } from '../../consensus/log/configuration.ts';
import { defaultSettings, type ConsensusSettings } from '../../consensus/log/settings.ts';
import type { FaultAction, Plan } from '../../kernel/plan.ts';
import {
  type ClockSettings,
  type DiskSettings,
  type Json,
  type Latency,
  type NetworkSettings,
  NEVER_US,
  type When,
  type WorkloadSettings,
} from '../../kernel/plan-parts.ts';
import type { NodeId } from '../../protocol.ts';
import { parseCase } from '../../run/cases/case.ts';
import { programVersion } from '../../run/version.ts';
import type { Term } from '../../systems/raft/node/state.ts';
import { raftSystem } from '../../systems/raft/system.ts';
import type { Decisions } from './script.ts';

/** A log from index 1. Each entry is given by its term, or by its term and its command. */
export type LogContent = readonly (Term | { readonly term: Term; readonly command: Command | null })[];

/**
 * A fault that occurs at a certain moment of the protocol. It has the form that it has in a plan: times are
 * in microseconds, and `subject` is the node at which the fault is triggered.
 */
export type TriggeredFault = FaultAction & { readonly when: When; readonly afterUs?: number };

/**
 * The properties of the network, the disks, the clocks and the clients, in the form that they have in a plan:
 * in microseconds and parts per million.
 *
 * Probabilities have no effect in the scenario itself, because nothing is random there. They matter if its
 * case is run with random decisions. Bandwidth, message order and clocks always have an effect.
 */
export interface WorldOptions {
  readonly network?: Partial<Omit<NetworkSettings, 'held'>>;
  readonly disk?: Partial<DiskSettings>;
  readonly clocks?: ClockSettings;
  /**
   * How clients send requests. This also applies to the test requests of `recover`. The number of clients is
   * in `ClusterOptions.clients`.
   */
  readonly workload?: Partial<Omit<WorkloadSettings, 'clients'>>;
}

export interface ClusterOptions {
  /** What this cluster shows, such as `(d)`. Required if a scenario has several clusters. */
  readonly name?: string;
  /** The number of nodes, from 1 to 15. Their IDs are 1, 2, 3 and so on. */
  readonly nodes: number;
  /** The initial voters. Default: all nodes that are not learners. */
  readonly voters?: readonly NodeId[];
  /** The initial learners. Default: none. A node that is neither a voter nor a learner can be added later. */
  readonly learners?: readonly NodeId[];
  /** The initial logs on the nodes' disks. A term alone stands for an entry `put x<index>=<term>`. */
  readonly logs?: { readonly [node: number]: LogContent };
  /** The initial log of all nodes that are not in `logs`. Default: an empty log. */
  readonly log?: LogContent;
  /** The initial terms of nodes. Default: the last term in the node's log. */
  readonly terms?: { readonly [node: number]: Term };
  /** Settings of Raft that differ from the defaults. With scripted timers, no timeouts are needed here. */
  readonly settings?: Partial<ConsensusSettings>;
  /**
   * `held`: messages arrive only when the script delivers them. `calm` (default): every message arrives after
   * `latencyMs`.
   */
  readonly network?: 'held' | 'calm';
  /**
   * When the nodes' timers expire:
   * - `scripted`: only when the script calls `timeout` or `heartbeat`. This is the default for a held
   *   network.
   * - `automatic`: by themselves. Nodes time out in the order of their IDs, node 1 first. This is the default
   *   otherwise.
   * - `still`: heartbeats are sent automatically, but election timers expire only when the script calls
   *   `timeout`. The timeouts in `settings` stay valid for rules that depend on them, such as leases, or
   *   voters that ignore vote requests while they hear from a leader.
   */
  readonly timers?: 'scripted' | 'automatic' | 'still';
  /** The latency of messages in one direction. Default: 1 ms. */
  readonly latencyMs?: number;
  /** How long a disk needs to make a write durable. Default: 0 ms for a held network, otherwise 0.5 ms. */
  readonly syncMs?: number;
  /** The number of clients that read and write all the time. Default: 0. */
  readonly clients?: number;
  /**
   * For a held network: how far the clock advances before each action, so that a timeline is easy to read.
   * Default: 1 ms.
   */
  readonly stepMs?: number;
  /**
   * The results of decisions that are random in other runs, by the ID of the decision.
   * `'net/1>2/appendEntries/3/lost': true` drops the third `appendEntries` from node 1 to node 2.
   * `'timer/2/election/1': 180_000` is the time in microseconds that node 2 waits when it sets this timer for
   * the first time.
   *
   * Decisions that are not listed have the result that causes no trouble. Impossible IDs are rejected.
   */
  readonly decisions?: Decisions;
  /**
   * Faults that occur at a certain moment of the protocol and not at a certain time, such as "when node 2
   * stores its vote for the first time, it crashes".
   */
  readonly triggers?: readonly TriggeredFault[];
  /** Everything about the network, disks, clocks and clients that the other options can't express. */
  readonly world?: WorldOptions;
}

export const DEFAULT_STEP_MS = 1;

export function planOf(options: ClusterOptions, mutant: string | null): Plan {
  const nodes = nodesOf(options);
  const { voters, learners } = firstConfiguration(options);
  const members = voters.length === nodes.length ? {} : { voters, learners };
  const { network, disk, clocks, workload } = options.world ?? {};
  const isHeld = options.network === 'held';
  const isScripted = (options.timers ?? (isHeld ? 'scripted' : 'automatic')) === 'scripted';
  const timers = isScripted
    ? { electionTimeoutMinUs: NEVER_US, electionTimeoutMaxUs: NEVER_US, heartbeatUs: NEVER_US - 1 }
    : {};
  return {
    seed: 'scenario',
    system: 'raft',
    ...(mutant === null ? {} : { mutant }),
    nodes,
    initial: Object.fromEntries(nodes.map((node) => [node, journalOf(node, options)])),
    settings: { ...defaultSettings, ...timers, ...options.settings, ...members },
    network: {
      latency: exactly(options.latencyMs ?? 1),
      lossPpm: 0,
      duplicatePpm: 0,
      cutLossPpm: 1_000_000,
      fifo: false,
      bandwidth: 0,
      ...network,
      held: isHeld,
    },
    disk: { sync: exactly(options.syncMs ?? (isHeld ? 0 : 0.5)), tornPpm: 0, ...disk },
    clocks: clocks ?? { driftPpm: {} },
    workload: {
      loop: 'closed',
      pace: exactly(10),
      timeoutUs: 500_000,
      attempts: 10,
      backoffUs: 1_000,
      retryUnknown: false,
      latency: exactly(1),
      mix: { keys: 3, readPpm: 500_000 },
      ...workload,
      clients: options.clients ?? 0,
    },
    faults: options.triggers ?? [],
    phases: { chaosUs: 0, calmUs: 0 },
  };
}

/** Returns what is wrong with the options, such as unknown names and numbers that are out of range. */
export function problemsOf(plan: Plan, { decisions = {} }: ClusterOptions): readonly string[] {
  const parsed = parseCase(
    {
      formatVersion: 1,
      programVersion,
      plan,
      choices: { fallback: 'calm', overrides: decisions },
      maxEvents: 1,
      stopAt: 'end',
    },
    [raftSystem],
  );
  return parsed.ok ? [] : parsed.problems.map(({ path, problem }) => `${path}: ${problem}`);
}

/** Returns the initial configuration. Members in `settings` take precedence over the other options. */
export function firstConfiguration(options: ClusterOptions): Configuration {
  const learners = ascending(options.settings?.learners ?? options.learners ?? []);
  const others = nodesOf(options).filter((node) => !learners.includes(node));
  const voters = ascending(options.settings?.voters ?? options.voters ?? others);
  return { voters, oldVoters: null, learners };
}

function nodesOf({ nodes }: ClusterOptions): readonly NodeId[] {
  return Array.from({ length: nodes }, (_, i) => i + 1);
}

function journalOf(node: NodeId, options: ClusterOptions): readonly Json[] {
  const log = options.logs?.[node] ?? options.log ?? [];
  const entries = log.map((entry, i) =>
    typeof entry === 'number'
      ? { term: entry, command: { type: 'put', key: `x${i + 1}`, value: entry } as const }
      : entry,
  );
  const term = options.terms?.[node] ?? entries.at(-1)?.term ?? 0;
  if (term === 0) return [];
  return [
    { type: 'hardState', term, votedFor: null },
    ...entries.map((entry, i) => ({ type: 'append', index: i + 1, entry })),
  ];
}

/** A latency without variation. */
export function exactly(milliseconds: number): Latency {
  const us = Math.round(milliseconds * 1000);
  return { minUs: us, medianUs: us, tailPpm: 0, maxUs: us };
}
