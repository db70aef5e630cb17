/** The types of a cluster of Maelstrom nodes as a system under test. */
import type { TransactionLevel } from '../../history/transactions/transaction-levels.ts';
import type { Json } from '../../kernel/plan-parts.ts';
import type { Effect, Micros, NodeEvent, NodeId, RequestId } from '../../protocol.ts';
import type { FileRecord } from '../../runtimes/files/files.ts';
import type { Mistake } from './node/mistake.ts';
import type { TopologyName } from './topology.ts';
import type { WorkloadName } from './workloads/workload-names.ts';

export type JsonObject = { readonly [key: string]: Json };

export interface Maelstrom {
  readonly state: MaelstromNode;
  readonly message: NodeMessage;
  readonly record: FileRecord;
  readonly command: ClientCommand;
  /** The body of the reply. */
  readonly result: JsonObject;
  readonly signal: Signal;
  readonly settings: MaelstromSettings;
}

export type MaelstromEvent = NodeEvent<Maelstrom>;
export type MaelstromEffect = Effect<Maelstrom>;

/** A message between two nodes, or between a node and a service. */
export interface NodeMessage {
  /** The type in the body. Characters that the names of decisions can't contain are replaced by `_`. */
  readonly type: string;
  readonly src: string;
  readonly dest: string;
  /** The whole message, as the sender has printed it. */
  readonly text: string;
  /** Whether the sender had not answered its first messages yet. Absent: it had. */
  readonly isSenderStarting?: boolean;
}

export interface ClientCommand {
  /** 0: the final reads of the test. */
  readonly client: number;
  /** The body of the request, without its `msg_id`. */
  readonly body: JsonObject;
}

export interface MaelstromSettings {
  readonly workloadName: WorkloadName;
  /** The node that stands for the services. Null: shrinking has removed it, because the run does not need it. */
  readonly services: NodeId | null;
  readonly nemesis: readonly NemesisName[];
  readonly topology: TopologyName;
  /** The level or the levels that transactions must comply with. */
  readonly consistency: TransactionLevel | readonly TransactionLevel[];
  /** The part of the requests that must succeed, from 0 to 1. */
  readonly availability: number;
  /** How long the nodes have to exchange what they know, after all faults have ended and before the final reads. */
  readonly recoveryUs: Micros;
}

export const NEMESES = ['partition', 'crash', 'pause', 'loss', 'duplication', 'clock', 'slow-disk'] as const;
export type NemesisName = (typeof NEMESES)[number];

export type Signal =
  /** What the process has written to its files before its call `sync` is durable. */
  | { readonly type: 'synced'; readonly sync: number }
  /** The same for a process that waited for it. */
  | { readonly type: 'continue' }
  /** A message of a node to itself. */
  | { readonly type: 'local'; readonly text: string };

export interface PrintedAnswer {
  readonly request: RequestId;
  /** The name of the client. */
  readonly dest: string;
  readonly body: JsonObject;
  readonly line: string;
}

export interface ServiceAnswer {
  readonly to: NodeId;
  /** The name of the service and the key of the request. */
  readonly key: string;
  /** Whether the answer would be different if all earlier requests had been visible. */
  readonly isOutdated: boolean;
}

/** A program or the services. */
export interface MaelstromNode {
  readonly id: NodeId;
  /** What the program did wrong in the last step. */
  readonly mistakes: readonly Mistake[];
  /** The answers to clients that the program has printed in the last step. Absent: it never answers clients. */
  readonly answers?: readonly PrintedAnswer[];
  /** What a service has answered in the last step. Absent or null: nothing. */
  readonly served?: ServiceAnswer | null;
  /** The lines that the program has written to its error output in the last step. */
  readonly logged: readonly string[];
  /** How many changes of its files have not been written to the disk. */
  readonly unwritten: number;
  /** A short description for reports. */
  describe(): readonly string[];
  started(): readonly MaelstromEffect[];
  step(event: MaelstromEvent): readonly MaelstromEffect[];
  /** The node has crashed, or the run is over. */
  stop(): void;
}
