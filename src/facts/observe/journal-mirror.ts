/**
 * A node's journal as the world sees it. It is read by rules of its own, so that a node that writes wrong records is
 * not judged by its own way of reading them. Tells which entries and snapshots become durable, and which durable ones
 * are removed.
 *
 * Lengths count all records since the node started, including those that the disk has dropped after a checkpoint.
 */
import { at, unreachable } from '../../base/assert.ts';
import { isPlain } from '../../base/equal.ts';
import { int } from '../../base/ints.ts';
import type { Damaged, NodeId } from '../../protocol.ts';
import type { CheckpointView, EntryId, NodeContract, RecordView } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { JournalView } from '../views.ts';
import { hashOfPrefix, type PrefixHashOf, PrefixLog } from './prefix-log.ts';

interface Vote {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly position: number;
}

/** What a record has added or removed. */
interface Written {
  readonly type: 'entry' | 'snapshot' | 'cut';
  readonly position: number;
  readonly index: number;
  readonly term: number;
  readonly prefixHash: number;
  /** The next change that is not durable yet. */
  next: Written | null;
}

export class JournalMirror implements JournalView {
  length = 0;
  durableLength = 0;
  pendingCut = Infinity;
  log = new PrefixLog();
  term = 0;
  private readonly id: NodeId;
  private readonly facts: Facts;
  private readonly prefixHashOf: PrefixHashOf;
  /** By index of `log`, from its base on. */
  private positions: number[] = [0];
  /** All changes of term or vote, the oldest first. */
  private votes: Vote[] = [];
  /**
   * The two ends of a list of all changes that are not durable yet. It includes changes that later records have undone.
   */
  private firstPending: Written | null = null;
  private lastPending: Written | null = null;
  /** The records that are being read were durable before, so that they bring nothing new. */
  private isReadingBack = false;
  /**
   * The checkpoints since the node started, from the last durable one on. A journal that is read back may begin with
   * one of them.
   */
  private checkpoints: { readonly record: unknown; readonly position: number }[] = [];
  /** The durable index before the last snapshot that replaced the whole log. */
  private durableBefore = 0;
  private readonly contract: Pick<NodeContract, 'record'>;

  constructor(id: NodeId, contract: Pick<NodeContract, 'record'>, facts: Facts, prefixHashOf: PrefixHashOf) {
    this.id = id;
    this.contract = contract;
    this.facts = facts;
    this.prefixHashOf = prefixHashOf;
  }

  positionOf(index: number): number {
    return int(this.positions, index - this.log.firstIndex + 1);
  }

  /** Up to this index, the log is durable. */
  get durableIndex(): number {
    const { log, durableLength } = this;
    if (this.positionOf(log.firstIndex - 1) > durableLength) return this.durableBefore;
    let index = log.lastIndex;
    while (this.positionOf(index) > durableLength) index--;
    return index;
  }

  voteIn(term: number): Vote | undefined {
    for (let i = this.votes.length - 1; i >= 0; i--) {
      const vote = at(this.votes, i);
      if (vote.term === term) return vote;
    }
    return undefined;
  }

  passedAt(term: number): number | undefined {
    return this.votes.find((vote) => vote.term > term)?.position;
  }

  /** `records` were written. With them, the journal has `length` records. */
  write(records: readonly unknown[], length: number): void {
    this.length = length - records.length;
    for (const record of records) this.fold(record);
  }

  durable(length: number): void {
    this.durableLength = length;
    for (let written = this.firstPending; written !== null && written.position <= length; written = this.firstPending) {
      this.firstPending = written.next;
      written.next = null;
      // The listeners of a cut must not regard it as one that is still pending.
      if (written.type === 'cut') this.pendingCut = this.lowestCut();
      this.tell(written);
    }
  }

  /** The node has started with these records. They are on disk, and all others are lost. */
  recover(recovered: readonly unknown[]): void {
    const isFirst = this.length === 0;
    const readable = recovered.filter((record) => !isDamaged(record));
    const kept = readable.length;
    const [first] = recovered;
    const start = this.checkpoints.find(({ record }) => record === first);
    this.durable(start === undefined ? kept : start.position - 1 + kept);
    const before = this.log;
    this.clear();
    this.isReadingBack = !isFirst;
    for (const record of readable) this.fold(record);
    this.isReadingBack = false;
    if (isFirst) this.durable(kept);
    this.durableLength = kept;
    this.forget();
    this.tellShrunk(before);
  }

  private lowestCut(): number {
    let lowest = Infinity;
    for (let written = this.firstPending; written !== null; written = written.next) {
      if (written.type === 'cut' && written.index < lowest) lowest = written.index;
    }
    return lowest;
  }

  private clear(): void {
    this.length = 0;
    this.log = new PrefixLog();
    this.positions = [0];
    this.votes = [];
    this.term = 0;
    this.checkpoints = [];
    this.forget();
  }

  private forget(): void {
    this.firstPending = null;
    this.pendingCut = Infinity;
  }

  /**
   * If records that had been written are missing after a restart, they may have been durable: the disk may have been
   * lost.
   */
  private tellShrunk(before: PrefixLog): void {
    const { log } = this;
    const common = Math.min(before.lastIndex, log.lastIndex);
    const isShown = common >= Math.max(before.firstIndex, log.firstIndex) - 1;
    if (isShown && common === before.lastIndex) {
      if (before.prefixHashAt(common) === log.prefixHashAt(common)) return;
    }
    this.facts.onDurableCut(this.id, Math.min(before.firstIndex, log.firstIndex));
  }

  private tell({ type, index, term, prefixHash }: Written): void {
    if (type === 'cut') {
      this.facts.onDurableCut(this.id, index);
      return;
    }
    this.facts.onDurableEntry(this.id, index, term, prefixHash);
    if (type === 'snapshot') this.facts.onDurableSnapshot(this.id, index, prefixHash);
  }

  private fold(written: unknown): void {
    const position = ++this.length;
    const record = this.contract.record?.(written) ?? null;
    if (record !== null) this.change(record, written, position);
  }

  private change(record: RecordView, written: unknown, position: number): void {
    switch (record.type) {
      case 'hardState':
        this.hardState(record, position);
        return;
      case 'truncate':
        this.truncateFrom(record.fromIndex, position);
        return;
      case 'append':
        this.append(record, position);
        return;
      case 'snapshot':
        this.snapshot(record.snapshot, position);
        return;
      case 'batch':
        for (const each of record.records) this.change(each, written, position);
        return;
      case 'checkpoint':
        this.checkpoint(record, written, position);
        return;
      case 'value':
        return;
      default:
        unreachable(record);
    }
  }

  private hardState({ term, votedFor }: Pick<CheckpointView, 'term' | 'votedFor'>, position: number): void {
    const last = this.votes.at(-1);
    if (last?.term !== term || last.votedFor !== votedFor) this.votes.push({ term, votedFor, position });
    this.term = term;
  }

  /** An entry replaces those at its index and later. An entry that would leave a gap can't be read, and is ignored. */
  private append({ index, entry }: RecordView & { readonly type: 'append' }, position: number): void {
    const { log } = this;
    if (index > log.lastIndex + 1 || index < log.firstIndex) return;
    if (index <= log.lastIndex) this.truncateFrom(index, position);
    log.append(entry);
    this.positions.push(position);
    if (!this.isReadingBack) {
      this.addPending({ type: 'entry', position, index, term: entry.term, prefixHash: log.lastHash, next: null });
    }
  }

  private truncateFrom(index: number, position: number): void {
    const { log } = this;
    if (index > log.lastIndex || index < log.firstIndex) return;
    this.noteCut(index, position);
    log.truncateFrom(index);
    this.positions.length = index - log.firstIndex + 1;
  }

  /** If the log has the snapshot's last entry, it keeps the later ones. Otherwise it loses all entries. */
  private snapshot({ index, term }: EntryId, position: number): void {
    const { log } = this;
    if (index < log.firstIndex - 1) return;
    if (log.has(index, term)) {
      this.positions = this.positions.slice(index - log.firstIndex + 1);
      log.compactTo(index);
    } else {
      const prefixHash = hashOfPrefix(this.prefixHashOf, index, term);
      this.noteCut(index + 1, position);
      this.durableBefore = this.durableIndex;
      log.reset(index, term, prefixHash);
      this.positions = [position];
    }
    if (this.isReadingBack) return;
    this.addPending({ type: 'snapshot', position, index, term, prefixHash: log.prefixHashAt(index), next: null });
  }

  /** Replaces all earlier records. Entries that the journal had before keep their earlier positions. */
  private checkpoint(record: CheckpointView, written: unknown, position: number): void {
    this.checkpoints = this.checkpoints.filter(
      (each, i, all) => (all[i + 1]?.position ?? Infinity) > this.durableLength,
    );
    this.checkpoints.push({ record: written, position });
    this.hardState(record, position);
    this.snapshot(record.snapshot, position);
    const { log } = this;
    const { index: base } = record.snapshot;
    let kept = 0;
    for (const { term } of record.entries) {
      if (!log.has(base + kept + 1, term)) break;
      kept++;
    }
    this.truncateFrom(base + kept + 1, position);
    for (let i = kept; i < record.entries.length; i++) {
      this.append({ type: 'append', index: base + i + 1, entry: at(record.entries, i) }, position);
    }
  }

  private noteCut(index: number, position: number): void {
    if (index > this.log.lastIndex || this.isReadingBack) return;
    this.addPending({ type: 'cut', position, index, term: 0, prefixHash: 0, next: null });
    this.pendingCut = Math.min(this.pendingCut, index);
  }

  private addPending(written: Written): void {
    if (this.firstPending === null || this.lastPending === null) this.firstPending = written;
    else this.lastPending.next = written;
    this.lastPending = written;
  }
}

export function isDamaged(record: unknown): record is Damaged {
  return isPlain(record) && record['type'] === 'damaged';
}
