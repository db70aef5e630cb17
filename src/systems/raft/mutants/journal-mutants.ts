/**
 * Bugs in the journal: what a node reads after a crash, and in which order it removes entries. Raft Fig. 2,
 * "Persistent state on all servers"; §5.3.
 */
import { Log } from '../../../consensus/log/log.ts';
import type { LogIndex } from '../../../consensus/log/position.ts';
import type { Damaged } from '../../../protocol.ts';
import type { JournalRecord } from '../node/journal.ts';
import { rewrite, rewriteRecords } from './common-bugs.ts';
import { type Journal, type Recalled, sharing } from './raft-variant.ts';

export const journalMutants = sharing({ area: 'snapshot-and-storage' }, [
  {
    id: 'torn-tail',
    difficulty: 'medium',
    explanation:
      'After a torn write at the end of its journal, a node also drops earlier records, which it had promised to keep.',
    source: 'Raft Fig. 2, "Persistent state on all servers"',
    profile: 'crashes',
    needs: { faults: ['torn-write'] },
    recall: ifTorn(withoutLastBlock),
  },
  {
    id: 'wiped-rejoin',
    area: 'membership',
    difficulty: 'medium',
    explanation:
      'After a torn write at the end of its journal, a node starts with an empty state under its old ID, ' +
      'and breaks the promises that it has forgotten.',
    source: 'Raft §5.4.3, Fig. 2, "Persistent state on all servers"',
    profile: 'crashes',
    needs: { faults: ['torn-write'] },
    recall: ifTorn(() => []),
  },
  {
    id: 'truncate-front',
    difficulty: 'hard',
    explanation:
      'A follower removes conflicting entries starting with the first one. ' +
      'After a crash in between, the others are still there, at indexes that were never theirs.',
    source: 'Raft §5.3, "and all that follow it"',
    profile: 'crashes',
    needs: { faults: ['crash'] },
    around: rewriteRecords(inTwo),
    recall: (found) => ({ journal: closedUp(found) }),
  },
  {
    id: 'gap-closed-up',
    difficulty: 'medium',
    explanation:
      'If a crash has destroyed one record of the journal but not the later ones, a node skips the gap. ' +
      'The later entries move to indexes that were never theirs.',
    source: 'Raft §5.3, Fig. 2, "Persistent state on all servers"',
    profile: 'crashes',
    needs: { faults: ['lost-write'] },
    recall: skipGap,
  },
  {
    id: 'gap-refused',
    difficulty: 'easy',
    explanation:
      'A node takes a damaged record for a failed disk unless it is the last one. ' +
      'So it never starts again after a crash that has left a gap among records that were not durable.',
    source: 'Raft §2; Fig. 2, "Persistent state on all servers"',
    profile: 'crashes',
    needs: { faults: ['lost-write'] },
    recall: (found) => ({
      journal: found.map((record, i) =>
        record.type === 'damaged' && i < found.length - 1 ? { ...record, synced: true } : record,
      ),
    }),
  },
  {
    id: 'log-rewritten',
    difficulty: 'medium',
    explanation:
      'To trim its log, a node deletes it and then writes the remaining entries again. ' +
      'A crash between the two writes loses entries that the node has acknowledged.',
    source: 'Raft §7; Fig. 2, "Persistent state on all servers"',
    profile: 'snapshots',
    needs: { features: ['snapshots'] },
    around: rewrite((effect) => {
      const record = effect.type === 'persist' ? effect.delta.at(-1) : undefined;
      if (effect.type !== 'persist' || record?.type !== 'checkpoint' || record.entries.length === 0) return [effect];
      const { snapshot, entries } = record;
      const rest = entries.map((entry, i): JournalRecord => ({ type: 'append', index: snapshot.index + 1 + i, entry }));
      return [
        { type: 'persist', delta: effect.delta.with(-1, { ...record, entries: [] }), then: [] },
        { ...effect, delta: rest },
      ];
    }),
  },
]);

function skipGap(found: Journal): Recalled {
  const gap = found.findIndex((record) => record.type === 'damaged' && !record.synced);
  if (gap < 0 || gap === found.length - 1) return { journal: found };
  const log = new Log();
  const records: JournalRecord[] = [];
  for (const record of found) {
    if (record.type === 'damaged' || (record.type === 'truncate' && record.fromIndex > log.lastIndex)) continue;
    const moved = record.type === 'append' ? { ...record, index: log.lastIndex + 1 } : record;
    follow(log, moved);
    records.push(moved);
  }
  // The disk removes everything from the gap on, so these records are written again.
  return { journal: records, repair: records.slice(gap) };
}

/** If the last record of the journal is torn, the node continues with what `keep` leaves of the records. */
function ifTorn(keep: (records: Journal) => Journal): (found: Journal) => Recalled {
  return (found) => {
    const last = found.at(-1);
    const isTorn = last?.type === 'damaged' && !last.synced;
    return isTorn ? beginAnew(found, keep(current(found))) : { journal: current(found) };
  };
}

/** The records after the latest marker (`ANEW`), or all records. */
function current(found: Journal): Journal {
  return found.slice(found.findLastIndex((record) => record.type === 'truncate' && record.fromIndex === ANEW) + 1);
}

/**
 * Without the torn record and the records before it in the same block of the disk. A checkpoint has its own
 * blocks.
 */
function withoutLastBlock(found: Journal): Journal {
  const lastKept = found.findLastIndex(({ type }, i) => type === 'checkpoint' || i < found.length - 1 - BLOCK);
  return found.slice(0, lastKept + 1);
}

const BLOCK = 4;

/**
 * Makes a node continue with the records in `kept`, and repairs its disk accordingly. The repair truncates
 * the log, so that other readers of the journal see this, too. It then writes the marker, which invalidates
 * all earlier records, and the kept records.
 */
function beginAnew(found: Journal, kept: Journal): Recalled {
  const log = new Log();
  for (const record of current(found)) if (record.type !== 'damaged') follow(log, record);
  const { firstIndex: fromIndex, lastIndex } = log;
  const cut: readonly JournalRecord[] = fromIndex > lastIndex ? [] : [{ type: 'truncate', fromIndex }];
  const rest = kept.filter((record) => record.type !== 'damaged');
  return { journal: kept, repair: [...cut, { type: 'truncate', fromIndex: ANEW }, ...rest] };
}

/** No entry has this index. A truncation to it marks the point from which the journal counts. */
const ANEW: LogIndex = 0;

/**
 * Removes the first entry, and then the others. There is no record that removes a single entry, so a
 * truncation with a negative index stands for it. Other readers of the journal notice only the second record,
 * which removes all of them.
 */
function inTwo(record: JournalRecord): readonly JournalRecord[] {
  return record.type === 'truncate' ? [{ type: 'truncate', fromIndex: -record.fromIndex }, record] : [record];
}

/**
 * The journal as the node reads it. If a crash came between the two records of `inTwo`, only the first entry
 * is missing, and the later ones have moved up.
 */
function closedUp(found: Journal): Journal {
  const log = new Log();
  const records: (JournalRecord | Damaged)[] = [];
  for (const [i, record] of found.entries()) {
    const isFirstGone = record.type === 'truncate' && record.fromIndex < 0;
    const meant = isFirstGone ? moveUp(log, -record.fromIndex, found[i + 1]) : [record];
    for (const each of meant) if (each.type !== 'damaged') follow(log, each);
    records.push(...meant);
  }
  return records;
}

/**
 * The records that remove the entry at `index` and move the later ones up. None if the `next` record removes
 * them anyway.
 */
function moveUp(log: Log, index: LogIndex, next: Journal[number] | undefined): readonly JournalRecord[] {
  if (next?.type === 'truncate' && next.fromIndex === index) return [];
  const left = log.slice(index + 1, Infinity);
  return [
    { type: 'truncate', fromIndex: index },
    ...left.map((entry, i) => ({ type: 'append', index: index + i, entry }) as const),
  ];
}

/** Applies a record to the log. */
function follow(log: Log, record: JournalRecord): void {
  if (record.type === 'append') log.append(record.entry);
  else if (record.type === 'truncate') log.truncateFrom(record.fromIndex);
  else if (record.type === 'checkpoint') log.reset(record.snapshot.index, record.snapshot.term, record.entries);
  else if (record.type === 'snapshot' && log.termAt(record.snapshot.index) !== record.snapshot.term) {
    log.compactTo(record.snapshot.index, record.snapshot.term);
  }
}
