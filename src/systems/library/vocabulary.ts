/**
 * The types of a Raft library as a system under test. Messages and records have the names of the paper, so that
 * reports, attacks and checkers treat all libraries alike.
 */
import type { Command, Request, Result } from '../../consensus/log/command.ts';
import type { Entry } from '../../consensus/log/entry.ts';
import type { Log } from '../../consensus/log/log.ts';
import type { ConsensusSettings } from '../../consensus/log/settings.ts';
import type { Configuration, NodeState } from '../../facts/contract.ts';
import type { Effect, NodeEvent, NodeId } from '../../protocol.ts';
import type { LibraryMessageType, LibrarySnapshot } from './library.ts';

export interface Hosted {
  readonly state: HostedState;
  readonly message: HostedMessage;
  readonly record: HostedRecord;
  readonly command: Command | Request | null;
  readonly result: Result;
  readonly signal: HostedSignal;
  readonly settings: ConsensusSettings;
}

export type HostedEffect = Effect<Hosted>;
export type HostedEvent = NodeEvent<Hosted>;

/** A node of a library, with the part of its state that reports show. */
export interface HostedState extends NodeState {
  readonly id: NodeId;
  /** All nodes of the run. Some may not be members. */
  readonly nodes: readonly NodeId[];
  /** The members that the cluster starts with. */
  readonly initial: Configuration;
  readonly log: Log;
  /** The lines that the library has logged in the last step. */
  readonly lines: readonly string[];
  step(event: HostedEvent): readonly HostedEffect[];
  stop(): void;
}

export interface HostedMessage {
  readonly type: LibraryMessageType;
  readonly term: number;
  readonly entryCount: number;
  readonly lastEntryTerm: number;
  readonly granted: boolean;
  /** -1: the node rejects the entries, or the message is not an acknowledgement. */
  readonly matchIndex: number;
  readonly snapshot: { readonly index: number; readonly term: number } | null;
  /** What the library has passed on. */
  readonly body: unknown;
}

/** Everything that the library has written together. */
export interface HostedRecord {
  readonly type: 'batch';
  readonly records: readonly HostedChange[];
}

/** The names are those of `RecordView`, so checkers need no translation. */
export type HostedChange =
  | {
      readonly type: 'hardState';
      readonly term: number;
      readonly votedFor: NodeId | null;
      readonly commit: number;
      readonly leads: boolean;
    }
  | { readonly type: 'append'; readonly index: number; readonly entry: HostedEntry }
  | { readonly type: 'truncate'; readonly fromIndex: number }
  | { readonly type: 'snapshot'; readonly snapshot: LibrarySnapshot }
  | { readonly type: 'value'; readonly key: string; readonly value: string };

export interface HostedEntry extends Entry {
  /** As the library has it. Null: the entry has no data, such as the no-op of a new leader. */
  readonly data: string | null;
  /** Whether the data belongs to the library, so that no client has proposed it. */
  readonly isOwn: boolean;
}

export type HostedSignal =
  /** The write with this number is durable. */
  | { readonly type: 'stored'; readonly write: number }
  /** The write that the node waits for is durable. */
  | { readonly type: 'continue' }
  /** An event that came up while the node waited. */
  | { readonly type: 'deferred'; readonly event: HostedEvent };
