/**
 * A type of fault, complete in one object: its fields, its effect, its words, its form in a script, and how
 * random plans use it. Each type has a file in this folder and a line in `fault-types.ts`.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import type { Json, Target } from '../plan-parts.ts';
import type { FaultHost } from './fault-host.ts';
import type { ValuesOf } from './fields.ts';
import type { RandomParts, TimedCrash } from './random-parts.ts';

/**
 * A type that random plans use also gives `Kinds`, the names under which profiles turn it on, and `Name`, its key in
 * `fault-types.ts`.
 */
export interface FaultType<
  Schemas = object,
  Kinds extends string = never,
  Name extends string = never,
> extends FaultDraws<Kinds, { readonly type: Name } & ValuesOf<Schemas>> {
  /**
   * The fields beside `type` and the time, in the order in which errors and scripts list them. Some names
   * have a meaning everywhere: `node`, `from`, `to` and `groups` name nodes, `message` a message and `timer`
   * a timer; `forUs` and `downUs` are durations.
   */
  readonly fields: Schemas;
  /**
   * Changes the world now. If the fault lasts, `world.endLater` schedules its end. A fault that has become
   * meaningless, such as the crash of a node that is down, does nothing.
   */
  inject(world: FaultHost, fault: ValuesOf<Schemas>, nodeOf: NodeOf): void;
  /**
   * Ends all faults of this type at once. Not needed for faults of links, which open when the network heals.
   */
  heal?(world: FaultHost): void;

  /** An entry of a list: `crash node 2 (restart after 20 ms)`. */
  describe(fault: ValuesOf<Schemas>, words: FaultWords): string;
  /**
   * A sentence without its full stop: `node 2 crashes`. Null: scripts do not mention it. Absent: made from
   * `describe`.
   */
  sentence?(fault: ValuesOf<Schemas>, words: FaultWords): string | null;
  /**
   * What shows the fault in a timeline, so that it needs no line of its own: a type of `Happening`, or any of its
   * consequences. Absent: nothing does.
   */
  readonly shownBy?: 'crashed' | 'paused' | 'retired' | 'undelivered' | 'consequences' | 'always';
  /** The nodes that it separates from the others, for the page of a run. Absent: none. */
  separates?(fault: ValuesOf<Schemas>, nodeOf: NodeOf, nodes: readonly NodeId[]): readonly NodeId[];
  /**
   * The method of a script's cluster that does it, and its arguments. Null or absent: `cluster.fault(...)`.
   */
  script?(fault: ValuesOf<Schemas>, kept: Kept): readonly [method: string, ...values: unknown[]] | null;

  /**
   * Guided campaigns keep the fault as it was drawn. Absent: they move, repeat and omit it, so a correct
   * system must survive it at any time, on any node, and any number of times.
   */
  readonly fixed?: true;
}

/** How random plans draw the faults of one type. */
export interface FaultDraws<Kinds extends string = never, Drawn = never> {
  /** Draws one fault for a random plan. */
  readonly draw?: readonly [kind: Kinds, fault: (random: RandomParts) => Drawn];
  /**
   * Draws several faults that belong together, the first of them at `atUs`; at most `most` times for a plan.
   */
  readonly drawSeries?: readonly [
    kind: Kinds,
    faults: (random: RandomParts, atUs: Micros) => readonly ((Drawn & { readonly at: Micros }) | TimedCrash)[],
    most?: (nodes: readonly NodeId[]) => number,
  ];
}

/** The number of a node; for `subject`, of the node at which the trigger fired. */
export type NodeOf = (target: Target) => NodeId;

/** What descriptions depend on, beside the fault. */
export interface FaultWords {
  /** `node 2`, or `that node` for a subject that is not known. */
  node(target: Target): string;
  /** The node at which the fault's trigger fired; null: not known, or the fault has no trigger. */
  readonly subject: NodeId | null;
  /** All nodes of the plan, in its order. */
  readonly nodes: readonly NodeId[];
  command(command: Json): string;
}

/** What a case has decided about a crash. */
export interface Kept {
  readonly survivors?: number;
  readonly torn?: boolean;
}
