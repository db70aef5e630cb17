/**
 * A Plan describes the world of a run and its faults, as plain JSON. The outcomes of random decisions are not
 * part of it: `choices.ts` makes them.
 */
import type { Micros, NodeId } from '../protocol.ts';
import type { FaultAction } from './faults/fault-types.ts';
import type {
  ClockSettings,
  DiskSettings,
  Json,
  NetworkSettings,
  Phases,
  When,
  WorkloadSettings,
} from './plan-parts.ts';

export type { FaultAction };

/**
 * A fault with its time: at a fixed time, or `afterUs` after a trigger has fired. No fault happens after
 * everything was healed.
 */
export type Fault = FaultAction & ({ readonly at: Micros } | { readonly when: When; readonly afterUs?: Micros });

export type TimedFault = Fault & { readonly at: Micros };

export interface Plan {
  /** Names the random streams. It has 1 to 40 characters. */
  readonly seed: string;
  readonly system: string;
  readonly mutant?: string;
  /** In ascending order. If a node is removed, the others keep their numbers. */
  readonly nodes: readonly NodeId[];
  /** The records in each node's journal at the start. */
  readonly initial?: { readonly [node: string]: readonly Json[] };
  /** The settings that the system defines. */
  readonly settings: Json;
  readonly network: NetworkSettings;
  readonly disk: DiskSettings;
  readonly clocks: ClockSettings;
  readonly workload: WorkloadSettings;
  readonly faults: readonly Fault[];
  readonly phases: Phases;
}

export interface Reseed {
  /**
   * From this event on, all decisions are drawn from the streams of `seed`. Tables and idle values no longer
   * apply.
   */
  readonly atEvent: number;
  readonly seed: string;
}
