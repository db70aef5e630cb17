/**
 * The interface between a system under test and the rest of the program. A `System` contains the protocol and
 * everything that campaigns, checkers, shrinking and reports need to know about it. Define one with
 * `defineSystem`, or with `defineConsensusSystem` for a protocol that elects leaders and replicates a log.
 * docs/guides/own-protocol.md builds a complete example.
 *
 * Most members are optional. Each of them says what happens if it is absent.
 */
import type { Stream } from '../base/random.ts';
import type { CheckerClass, Unknown, Violation } from '../facts/checker.ts';
import type { Facts } from '../facts/facts.ts';
import type { Measure } from '../facts/measure.ts';
import type { ClientsView } from '../history/judge/stale-reads.ts';
import type { DrawnKind } from '../kernel/faults/fault-types.ts';
import type { Moment, Observer } from '../kernel/observer.ts';
import type { Fault, Plan } from '../kernel/plan.ts';
import type { Json, OperatorSettings, Ppm, WorkloadSettings } from '../kernel/plan-parts.ts';
import type { Change } from '../kernel/trace.ts';
import type { Point } from '../kernel/triggers.ts';
import type { Workload } from '../kernel/workload.ts';
import type { Effect, Micros, NodeEvent, NodeId, Protocol, Vocabulary } from '../protocol.ts';
import type { Pictures } from './picture.ts';

export interface System<V extends Vocabulary = Vocabulary> {
  /** In kebab-case. Plans refer to the system by this name (`plan.system`). */
  readonly name: string;
  readonly protocol: Protocol<V>;
  /** Whether the same case always gives the same run. False: its runs can't be replayed or shrunk. Absent: true. */
  readonly isRepeatable?: boolean;
  /** Calls a part of a run, and throws if it does not return in time. Whitewater adds this when it loads a system. */
  limitTime?(part: () => void): void;
  readonly mutants: readonly Mutant<V>[];
  /**
   * Variants that test the checkers: some look wrong but are correct, others run with faults that no such
   * protocol can tolerate. Absent: none.
   */
  readonly controls?: readonly Control<V>[];
  /**
   * All checkers that can inspect a run. Absent: `--checker` accepts any name, and no report lists which
   * mutants each checker finds.
   */
  readonly checkers?: readonly CheckerName[];
  /** Checkers that can't inspect a run, and what the system would have to describe for them. Absent: none. */
  readonly checkersOff?: readonly { readonly name: string; readonly missing: readonly string[] }[];
  /** Known bugs that this implementation can't have, because it lacks the mechanism. Absent: none. */
  readonly leftOut?: readonly LeftOut[];
  /**
   * Creates what the clients do, from `mix` in the plan's workload settings. `mix` is unknown input, which
   * must be checked here. `settings` are those of the protocol; they are absent if only `mix` is checked.
   */
  workload(mix: unknown, settings?: V['settings']): Parsed<Workload>;
  /** The moments at which a fault can be triggered, by name. */
  readonly points: { readonly [name: string]: Point };
  /** The `type` of every message that nodes can send. */
  readonly messages: readonly V['message']['type'][];
  /** Whether nodes can send messages of a type that is not in `messages`. Absent: they can't. */
  isMessage?(type: string): boolean;
  /** The names of all timers that nodes can set. */
  readonly timers: readonly string[];
  /** The lowest number that a node can have. Default: 1. */
  readonly firstNode?: NodeId;
  /**
   * Nodes that are not part of the system under test, such as a store that its nodes use. Faults do not affect them or
   * their links, and clients do not ask them. Absent: none.
   */
  services?(settings: V['settings']): readonly NodeId[];
  /** Parses the settings of the protocol in a plan (`plan.settings`). */
  parseSettings(value: unknown): Parsed<V['settings']>;
  parseCommand(value: unknown): Parsed<V['command']>;
  /**
   * Parses an operation as the script of a client or an operator draws it, before `ClientScript.frame`
   * completes it. A case can replace a random operation by such a value. Absent: `parseCommand` is used.
   */
  parseOperation?(value: unknown, by: 'client' | 'operator'): Parsed<Json>;
  /**
   * Parses the records that a node's journal contains when the run starts. This must reject records that a
   * correct node could not have written in this order. Otherwise, the run would report violations that are
   * not the protocol's fault.
   */
  parseJournal(records: readonly unknown[], nodes: readonly NodeId[]): Parsed<readonly V['record'][]>;
  /**
   * Checks the plan as a whole, after all its parts have been parsed. It finds parts that do not fit
   * together, such as settings with a node that the plan does not have. `path` of each problem starts at the
   * root of the case, such as `plan.workload.mix.reads`. Absent: nothing more is checked.
   */
  checkPlan?(plan: Plan, settings: V['settings']): readonly Problem[];
  /**
   * For the fault `silentCorruption`: returns a record that looks valid but has different contents, or null
   * if there is none. `ordinal` counts the damaged records of a node from 1; use it to make them different.
   * Absent: no record can be corrupted.
   */
  corrupt?(record: V['record'], ordinal: number): V['record'] | null;
  /** Creates the pictures of the nodes for one run. Absent: reports describe nodes only in words. */
  pictures?(): Pictures<V>;
  /** Creates the checkers and goals of one run, before it starts. */
  inspect(settings: V['settings'], moment: Moment): Inspection;
  /**
   * Records which situations the cluster of one run reaches. This is called before the run starts, with the
   * inspection of the same run if there is one. Absent: campaigns can't be guided by coverage.
   */
  cover?(moment: Moment, inspection?: Inspection): CoverageWatch;
  /**
   * Records what the clients of one run see. This is called before the run starts. Absent: `--history` is not
   * available.
   */
  watchClients?(moment: Moment): ClientsWatch;
  readonly swarm: SystemSwarm<V>;
  /** The first one is the default. */
  readonly profiles: readonly Profile<V>[];
  /** For shrinking: ways to simplify a plan that depend on the system. Absent: none. */
  readonly simplifications?: readonly Simplification[];
  /**
   * For shrinking: removes a node from the system's own parts of a plan, which are the settings and `mix`.
   * Absent: shrinking keeps all nodes.
   */
  without?(plan: Plan, node: NodeId): Plan;
  /**
   * For shrinking: renames the nodes in the system's own parts of a plan, which are the settings, `mix` and
   * the commands of `request` faults. Absent: nodes keep their names.
   */
  renamed?(plan: Plan, newName: (node: NodeId) => NodeId): Plan;
  /**
   * For shrinking: commands that are easier to read than this one and may have the same effect, the simplest
   * first. Absent: none.
   */
  simplerCommands?(command: Json): readonly Json[];
  /** Names for the optional features of the protocol. Profiles and mutants refer to them. Absent: none. */
  readonly features?: readonly string[];
  readonly narrate: Narrator<V>;
}

/** The result of parsing unknown input. */
export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problems: readonly Problem[] };

export interface Problem {
  /**
   * The place of the problem below the parsed value, such as `electionTimeoutMinUs`. Empty: the value itself.
   * Functions that check a whole case return paths from its root.
   */
  readonly path: string;
  /** What is wrong, and what would be correct. */
  readonly problem: string;
  readonly value: unknown;
}

/**
 * The system's protocol with one difference. A variant wraps the protocol or replaces one of its rules, so
 * that the code of the node needs no flag for it.
 */
export interface Variant<V extends Vocabulary = Vocabulary> {
  readonly id: string;
  /** One sentence that a beginner understands. */
  readonly explanation: string;
  /** Where the correct behaviour is defined, such as `Raft §5.4.2`. */
  readonly source: string;
  readonly protocol: Protocol<V>;
  /**
   * Creates the same protocol for one run, which calls `tookEffect` each time that the variant makes a
   * difference. Absent: this is not counted.
   */
  counted?(tookEffect: () => void): Protocol<V>;
  /** Changes the plan's settings for this variant. Absent: they stay the same. */
  settings?(settings: V['settings']): V['settings'];
  /** The profile whose runs show the difference best. Absent: the first one of the system. */
  readonly profile?: string;
  /** What a run needs to show the difference. Absent: only clients that send requests. */
  readonly needs?: Needs;
}

/** A variant with a known bug, which the checkers should find. */
export interface Mutant<V extends Vocabulary = Vocabulary> extends Variant<V> {
  readonly area: string;
  readonly difficulty: Difficulty;
}

/** Half of all searches should find the mutant within 20, 200, 2,000 or 20,000 seeds, respectively. */
export type Difficulty = 'easy' | 'medium' | 'hard' | 'very hard';

/**
 * A variant that tests the checkers themselves. `silent`: it looks wrong but is correct, so no checker may
 * report anything. `caught`: its runs have faults that the protocol does not promise to tolerate, so a
 * checker must report a violation.
 */
export interface Control<V extends Vocabulary = Vocabulary> extends Variant<V> {
  readonly expect: 'silent' | 'caught';
  /**
   * `silent`: the goal that is reached when the suspicious situation occurs. `caught`: the kind of fault that
   * the protocol does not tolerate.
   */
  readonly shownBy: string;
}

export interface CheckerName {
  readonly name: string;
  readonly class: CheckerClass;
}

/** A known bug that this implementation can't have. */
export interface LeftOut {
  readonly id: string;
  readonly reason: string;
}

/** What a run needs to show a mutant. A profile that can't provide it will never find the mutant. */
export interface Needs {
  /** At least one of these kinds of faults. */
  readonly faults?: readonly FaultKind[];
  /** All of these features of the system. */
  readonly features?: readonly string[];
  /** One of these numbers of initial members. */
  readonly sizes?: readonly number[];
}

/** Removes one thing from a plan. If the plan does not have it, `apply` returns an equal plan. */
export interface Simplification {
  /** One or two words that say what is removed or simplified. */
  readonly name: string;
  apply(plan: Plan): Plan;
}

/** The checkers and goals of one run, with their results so far. */
export interface Inspection {
  readonly observer: Observer;
  /** In the order of events. The list grows during the run. A `ViolationCollector` provides this and `unknowns`. */
  readonly violations: readonly Violation[];
  readonly unknowns: readonly Unknown[];
  /** How often the run has reached each `sometimes` goal. All goals are included, even those with 0. */
  goals(): { readonly [goal: string]: number };
  /**
   * Also tells the facts of the run to `listener`. `owner` is its name, which is reported if it throws an
   * error. Absent: the system does not derive facts.
   */
  listen?(owner: string, listener: Partial<Facts>): void;
  /**
   * Numbers measured in this run so far. Campaigns show their distribution, so every run must return the same
   * names. Absent: none.
   */
  measures?(): readonly Measure[];
}

/** Records the operations of all clients on a key-value store, as the clients see them. */
export interface ClientsWatch {
  readonly observer: Observer;
  /** All operations so far. */
  view(): ClientsView;
}

/**
 * Records the situations that the cluster of one run reaches. A campaign with `--guided` prefers cases that
 * reach new ones. A situation is an abstraction of the states of all nodes. It should contain what a bug
 * could depend on, and nothing else: renamed nodes, longer logs or higher terms are not new situations.
 */
export interface CoverageWatch {
  readonly observer: Observer;
  /** The situations so far, as 32-bit integers without duplicates, in the order in which they occurred. */
  states(): readonly number[];
}

/**
 * Draws the parts of a random plan that depend on the system. Each function gets a random stream of its own,
 * which must be its only source of randomness.
 */
export interface SystemSwarm<V extends Vocabulary = Vocabulary> {
  /**
   * The nodes of a cluster with `size` initial members, in ascending order. There can be more nodes than
   * `size`, which are added to the cluster later, but at most 31. Absent: 1 to `size`.
   */
  nodes?(stream: Stream, size: number): readonly NodeId[];
  /**
   * Settings for these nodes, of which `size` are initial members, and for this pace of network and disks.
   */
  settings(stream: Stream, pace: WorldPace, nodes: readonly NodeId[], size: number): Json;
  /** The `mix` of the workload, which describes the requests of clients. */
  mix(stream: Stream, nodes: readonly NodeId[], size: number, settings: V['settings']): Json;
  /** Kinds of faults that every run with these settings enables, in addition to those of its profile. Absent: none. */
  faults?(settings: V['settings']): readonly FaultKind[];
  /** How frequently an operator changes the cluster. Absent or null: there is no operator. */
  operator?(stream: Stream, settings: V['settings'], pace: WorldPace): OperatorSettings | null;
  /** Returns the settings of the clients, based on the usual ones. Absent: the usual ones. */
  workload?(stream: Stream, usual: WorkloadSettings, pace: WorldPace, reactionUs: Micros): WorkloadSettings;
  /**
   * How long the system takes to react to a fault, for example to elect a new leader. The durations of
   * faults, client timeouts and the whole chaos phase are derived from it.
   */
  reactionUs(settings: V['settings']): Micros;
  /**
   * How long a correct system may take to recover after all faults have been healed. The probability that it
   * takes longer must be below 1e-12.
   */
  recoveryUs(settings: V['settings']): Micros;
  /** Faults that are triggered at the `points` of the system. Return a few dozen at most. */
  attacks(stream: Stream, nodes: readonly NodeId[], settings: V['settings'], pace: WorldPace): readonly Fault[];
  /**
   * The names of settings that a guided campaign may copy from one plan to another of the same profile. Each
   * must be valid by itself, however different the other settings are. Absent: none.
   */
  readonly exchangeable?: readonly string[];
  /**
   * Adapts drawn settings to the values that the user has fixed with `campaign --set`. The result must
   * contain all fixed values and be valid, if that is possible. Absent: settings are drawn repeatedly until
   * they fit the fixed values.
   */
  adapt?(drawn: DrawnSettings, fixed: FixedValues): DrawnSettings;
  /**
   * The largest clock drift at which the system keeps its promises. If values are fixed with
   * `campaign --set`, drawn drifts are limited to it. Absent or null: there is no limit.
   */
  mostDriftPpm?(settings: V['settings']): Ppm | null;
}

/** Settings, and the pace of the network and the disks for which they were drawn. */
export interface DrawnSettings {
  readonly settings: Json;
  readonly pace: WorldPace;
}

/**
 * Parts of a plan that the user has fixed for all runs of a campaign. They are nested as in the plan, and
 * `settings` are those of the system.
 */
export interface FixedValues {
  readonly [part: string]: Json;
}

/** The median latency of messages in one direction, and the median duration of a disk sync. */
export interface WorldPace {
  readonly oneWayUs: Micros;
  readonly syncUs: Micros;
}

/**
 * A family of random plans: which faults and cluster sizes they can have, and how likely these are. A
 * campaign draws the plans of one profile.
 */
export interface Profile<V extends Vocabulary = Vocabulary> {
  readonly name: string;
  /** One sentence. */
  readonly description: string;
  /** The possible numbers of initial members. All are equally likely. */
  readonly sizes: readonly number[];
  /** The kinds of faults that a plan can have. Each run enables about half of them. */
  readonly faults: readonly FaultKind[];
  /**
   * The kinds of faults that attacks consist of. A mutant that needs one of these can be found through
   * attacks. Absent: none.
   */
  readonly attacksWith?: readonly FaultKind[];
  /** Kinds of faults that only one run in eight enables, because their effects never end. Absent: none. */
  readonly rarely?: readonly FaultKind[];
  /** Kinds of faults that every run enables. Absent: none. */
  readonly always?: readonly FaultKind[];
  /**
   * Whether the profile has faults that the protocol does not promise to tolerate. Violations in its runs are
   * then not bugs. Absent: it has none.
   */
  readonly beyondModel?: boolean;
  /** Which of the system's `features` the runs can use. Absent: all. */
  readonly features?: readonly string[];
  /**
   * The shortest and the longest duration of the chaos phase, as multiples of `reactionUs`. Two thirds of the runs
   * are half as long, with the same number of faults.
   */
  readonly chaos: readonly [number, number];
  /** Whether no run is shorter than `chaos` says. Absent: false. */
  readonly alwaysLong?: boolean;
  /**
   * The names of profiles of this system, of which each seed uses one. A name can occur several times, so that it is
   * used more often. The profile's own name stands for what it describes itself. Plans with fixed values use only
   * that, because other profiles may not suit them. Absent: only that.
   */
  readonly mix?: readonly string[];
  /** Replaces functions of the system's `swarm` for this profile. Absent: none. */
  readonly swarm?: Partial<SystemSwarm<V>>;
}

/**
 * What profiles turn on and off: each name under which a type of fault is drawn, settings of the world, and attacks.
 */
export type FaultKind =
  | DrawnKind
  | 'loss'
  | 'duplication'
  | 'heavy-tail'
  | 'torn-write'
  | 'lost-write'
  | 'client-loss'
  | 'client-duplication'
  | 'client-partition'
  | 'attack';

/**
 * Describes what happens in a run. Each text is a half sentence that starts with a verb, such as
 * `becomes leader`, because reports put the name of the node in front of it.
 */
export interface Narrator<V extends Vocabulary = Vocabulary> {
  message(message: V['message']): string;
  event(event: NodeEvent<V>): string;
  /** Null: the effect is not worth mentioning. */
  effect(effect: Effect<V>): string | null;
  /** Creates the object that describes changes of nodes in one run. */
  changes(): ChangeTeller<V>;
  /**
   * For explanations: aspects of a node (see `Change`) that usually stay the same for a long time, such as
   * its role. They count as less important causes. For a numbered aspect such as `lead/3`, give only its
   * name, `lead`. Absent: none.
   */
  readonly background?: readonly string[];
  /** For explanations: the aspects of a node that its answers to clients depend on. Absent: all. */
  readonly answersNeed?: readonly string[];
  command(command: V['command']): string;
  /** The result that a client received. Absent: it is printed as JSON. */
  result?(result: V['result']): string;
  record(record: V['record']): string;
  /** The state of a node in a few lines, for `replay --at`. */
  state(state: V['state']): readonly string[];
}

/** Remembers the last state of each node in one run, and describes what has changed since. */
export interface ChangeTeller<V extends Vocabulary = Vocabulary> {
  /**
   * Returns the changes since the last call for this node. `event` is the event that the node has just
   * processed; absent when the node starts.
   */
  tell(node: NodeId, state: V['state'], event?: NodeEvent<V>): readonly Change[];
}

/**
 * Defines a system. The compiler checks that all parts use the same types. The result has general types, so
 * that the rest of the program can use any system.
 */
export function defineSystem<V extends Vocabulary>(system: System<V>): System {
  return system;
}
