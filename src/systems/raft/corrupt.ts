/**
 * Silent corruption: returns what a disk may return instead of a record, so that neither a checksum nor a
 * check of the single record reveals it. For example, a vote is missing, an entry has an earlier term or
 * another value, or a snapshot contains another value.
 *
 * Damage that a node would notice when it starts is left out, such as a gap in the log or a lower term in a
 * `hardState` record. The node would stop, so the run would not show what silent damage leads to.
 */
import { at, unreachable } from '../../base/assert.ts';
import type { Command } from '../../consensus/log/command.ts';
import { createEntry, type Entry } from '../../consensus/log/entry.ts';
import type { Snapshot } from '../../consensus/log/snapshot.ts';
import type { Value } from '../../consensus/log/value.ts';
import type { Checkpoint, JournalRecord } from './node/journal.ts';

/** See `System.corrupt`. */
export function corruptRecord(record: JournalRecord, ordinal: number): JournalRecord | null {
  switch (record.type) {
    case 'hardState':
      return record.votedFor === null ? null : { ...record, votedFor: null };
    case 'append': {
      const entry = otherEntry(record.entry, ordinal);
      return entry === null ? null : { ...record, entry };
    }
    case 'truncate':
      return null;
    case 'snapshot': {
      const snapshot = otherSnapshot(record.snapshot);
      return snapshot === null ? null : { ...record, snapshot };
    }
    case 'checkpoint':
      return otherCheckpoint(record, ordinal);
    default:
      return unreachable(record);
  }
}

function otherCheckpoint(record: Checkpoint, ordinal: number): Checkpoint | null {
  const { entries } = record;
  if (entries.length > 0) {
    const index = ordinal % entries.length;
    const entry = otherEntry(at(entries, index), ordinal);
    if (entry !== null) return { ...record, entries: entries.with(index, entry) };
  }
  const snapshot = otherSnapshot(record.snapshot);
  if (snapshot !== null) return { ...record, snapshot };
  return record.votedFor === null ? null : { ...record, votedFor: null };
}

/** Changes the first value in the snapshot. The header stays the same, including its hash. */
function otherSnapshot(snapshot: Snapshot): Snapshot | null {
  const index = snapshot.pieces.findIndex(({ type }) => type === 'slot');
  const slot = snapshot.pieces[index];
  if (slot?.type !== 'slot') return null;
  return { ...snapshot, pieces: snapshot.pieces.with(index, { ...slot, value: otherValue(slot.value) }) };
}

/** Every second time, the term is lower, if there is a lower one. Otherwise the command is different. */
function otherEntry({ term, command, timeUs }: Entry, ordinal: number): Entry | null {
  const other = command === null ? null : otherCommand(command);
  if (term > 1 && (other === null || ordinal % 2 === 0)) return createEntry(term - 1, command, timeUs);
  return other === null ? null : createEntry(term, other, timeUs);
}

/** Changes the value that a command writes. Returns null if it writes none. */
function otherCommand(command: Command): Command | null {
  if (command.type !== 'inSession') return 'value' in command ? { ...command, value: otherValue(command.value) } : null;
  const { operation } = command;
  return 'value' in operation ? { ...command, operation: { ...operation, value: otherValue(operation.value) } } : null;
}

function otherValue(value: Value): Value {
  return typeof value === 'string' ? `${value}?` : value + 1;
}
