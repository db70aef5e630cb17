/**
 * The durable state of a node as a journal of records: "Persistent state on all servers" (Raft Fig. 2). A
 * crash keeps or loses whole records, so each entry has its own. The simulated disk writes them. This file
 * reads them back.
 */
import { assert, at, unreachable } from '../../../base/assert.ts';
import type { Sink } from '../../../base/digest.ts';
import type { Entry } from '../../../consensus/log/entry.ts';
import { Log } from '../../../consensus/log/log.ts';
import type { LogIndex, Term } from '../../../consensus/log/position.ts';
import { hashSnapshot, type Snapshot } from '../../../consensus/log/snapshot.ts';
import type { Damaged, NodeId } from '../../../protocol.ts';

export type JournalRecord =
  /** The current term, and the vote in this term. The last such record counts. */
  | { readonly type: 'hardState'; readonly term: Term; readonly votedFor: NodeId | null }
  /** Appends `entry` at `index`, which is the end of the log. */
  | { readonly type: 'append'; readonly index: LogIndex; readonly entry: Entry }
  /** Removes the entry at `fromIndex` and all entries after it. */
  | { readonly type: 'truncate'; readonly fromIndex: LogIndex }
  /**
   * A snapshot that was taken or received. If the log contains the snapshot's last entry, the entries after
   * it remain. Otherwise the whole log is replaced. A later record trims the log.
   */
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  /** Trims the log, and contains everything that matters, so that the disk can drop all earlier records. */
  | Checkpoint;

export interface Checkpoint {
  readonly type: 'checkpoint';
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
}

/** Whether the disk can drop all records before this one. */
export function supersedes(record: JournalRecord): boolean {
  return record.type === 'checkpoint';
}

/** Adds everything that distinguishes this record from others to a digest. */
export function fingerprintRecord(record: JournalRecord, sink: Sink): void {
  switch (record.type) {
    case 'hardState':
      sink.word(-record.term);
      sink.word(record.votedFor ?? 0);
      return;
    case 'append':
      sink.word(record.index);
      sink.word(record.entry.hash);
      return;
    case 'truncate':
      sink.word(~record.fromIndex);
      sink.word(-1);
      return;
    case 'snapshot':
      sink.word(hashSnapshot(record.snapshot));
      return;
    case 'checkpoint':
      sink.word(-record.term);
      sink.word(record.votedFor ?? 0);
      sink.word(hashSnapshot(record.snapshot));
      for (const entry of record.entries) sink.word(entry.hash);
      return;
    default:
      unreachable(record);
  }
}

export type Recovered =
  | {
      readonly ok: true;
      readonly currentTerm: Term;
      readonly votedFor: NodeId | null;
      readonly log: Log;
      readonly snapshot: Snapshot | null;
    }
  | { readonly ok: false; readonly reason: string };

/**
 * Restores the state from the records, oldest first. A crash can damage a record that was not durable yet. It and
 * all records after it are ignored, because nobody relied on them. Any other damage means that the node has lost
 * something that it promised to keep, so it must not start.
 */
export function recover(records: readonly (JournalRecord | Damaged)[]): Recovered {
  const log = new Log();
  let currentTerm = 0;
  let votedFor: NodeId | null = null;
  let snapshot: Snapshot | null = null;
  for (let position = 0; position < records.length; position++) {
    const record = at(records, position);
    switch (record.type) {
      case 'hardState':
        assert(record.term >= currentTerm, 'terms never fall in a journal', position, record.term);
        currentTerm = record.term;
        votedFor = record.votedFor;
        break;
      case 'append':
        assert(record.index === log.lastIndex + 1, 'a journal has no gaps', position, record.index);
        log.append(record.entry);
        break;
      case 'truncate':
        log.truncateFrom(record.fromIndex);
        break;
      case 'snapshot':
        ({ snapshot } = record);
        if (log.termAt(snapshot.index) !== snapshot.term) log.compactTo(snapshot.index, snapshot.term);
        break;
      case 'checkpoint':
        ({ term: currentTerm, votedFor, snapshot } = record);
        log.reset(snapshot.index, snapshot.term, record.entries);
        break;
      case 'damaged':
        if (record.synced) {
          return { ok: false, reason: `record ${position + 1} of the journal is damaged and had been synced` };
        }
        position = records.length;
        break;
      default:
        unreachable(record);
    }
  }
  log.beginStep();
  return { ok: true, currentTerm, votedFor, log, snapshot };
}
