/**
 * The interface of a workload: what clients request, which replies they accept, and how the operations are judged.
 * Types only.
 */
import type { Finding } from '../../../facts/violation-collector.ts';
import type { Data } from '../../../history/formats/data.ts';
import type { RecordedOperation } from '../../../history/formats/recording.ts';
import type { HistoryModelName } from '../../../history/verdicts/model-names.ts';
import type { Draw } from '../../../kernel/choices.ts';
import type { JsonObject } from '../vocabulary.ts';

export interface MaelstromWorkload {
  /** One sentence. */
  readonly description: string;
  /** The types of successful replies, each with the members that it must have. */
  readonly replies: { readonly [type: string]: { readonly [member: string]: MemberType } };
  /**
   * Whether the error "key does not exist" is the result of a read. Absent: it is a failure, like other definite
   * errors.
   */
  readonly hasMissingKeys?: boolean;
  readonly client: (client: number, mix: Mix) => RequestScript;
  /** What is requested at the end of a run, and must be answered. */
  readonly finalRequests: readonly JsonObject[];
  /**
   * Whether each node must answer these requests. If not, one of them is enough, because others may not be the leader.
   */
  readonly eachNodeAnswers: boolean;
  /**
   * What one node must complete after the faults, in this order, if the requests of clients with one of these types
   * have never succeeded. They are repeated until they succeed, so the model must accept a history in which they took
   * effect any number of times. Absent: the workload has no writes.
   */
  readonly finalWrites?: readonly JsonObject[];
  /** Whether a request only reads, although it has the type of a write. Absent: none does. */
  onlyReads?(request: JsonObject): boolean;
  /** Null: each reply is judged by itself. */
  readonly model: HistoryModelName | null;
  /** The operation as the model knows it. `reply` is null if there is none. */
  recorded(request: JsonObject, reply: JsonObject | null): RecordedRequest | null;
  /** What is wrong with a reply, given its request; null if nothing is. Absent: nothing. */
  mistakeIn?(request: JsonObject, reply: JsonObject): string | null;
  /** What is wrong with a whole run, although the model allows it; null if nothing is. Absent: nothing. */
  mistakeInRun?(operations: readonly RecordedOperation[]): Finding | null;
}

export type MemberType = 'any' | 'number' | 'list' | 'object' | 'logs';

/** How requests are mixed. */
export interface Mix {
  /** The share of reads, in parts per million. */
  readonly readPpm: number;
  /** How many keys are in use at a time. */
  readonly keys: number;
}

export interface RequestScript {
  /** Draws a request, always with the same number of draws. `ordinal` counts from 1. */
  draw(ordinal: number, draw: Draw): JsonObject;
  /** Adds what the client knows. Absent: nothing. */
  complete?(request: JsonObject): JsonObject;
  /** Absent: the client remembers nothing. */
  answered?(request: JsonObject, reply: JsonObject): void;
}

export interface RecordedRequest {
  readonly name: string;
  readonly key?: Data;
  readonly asked: Data;
  readonly returned?: Data;
}
