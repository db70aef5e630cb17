/**
 * A node's copy of the replicated data: the log that the library has written, the key-value store, and the last
 * snapshot.
 */
import { unreachable } from '../../../base/assert.ts';
import { hashText, hashWords } from '../../../base/digest.ts';
import type { Outcome } from '../../../consensus/log/command.ts';
import { Log } from '../../../consensus/log/log.ts';
import type { Configuration, SnapshotState } from '../../../facts/contract.ts';
import type { LibraryRecord, LibrarySnapshot, RecoveredDisk } from '../library.ts';
import type { HostedChange, HostedEntry } from '../vocabulary.ts';
import { MemberHistory } from './member-history.ts';
import { ContractError, type Proposal, type Proposals } from './proposals.ts';
import { contentsOf, HostedStateMachine } from './state-machine.ts';

/** The effect of applying an entry. */
export interface Applied {
  readonly index: number;
  /** Null: the entry has no data. */
  readonly proposal: Proposal | null;
  readonly value: Outcome;
  readonly stateHash: number;
}

export class Replica {
  readonly log = new Log();
  snapshot: SnapshotState | null = null;
  lastApplied = 0;
  /**
   * The last entry that the library has applied itself. A snapshot must not replace later ones, because it may still
   * need them.
   */
  private lastGiven = 0;
  private readonly machine = new HostedStateMachine();
  private readonly proposals: Proposals;
  readonly members: MemberHistory;

  constructor(initial: Configuration, { snapshot, entries }: RecoveredDisk, proposals: Proposals) {
    this.members = new MemberHistory(initial);
    this.proposals = proposals;
    if (snapshot !== null) this.install(snapshot);
    for (const entry of entries) this.log.append(this.entryOf(entry));
  }

  /** Converts a record of the library to one of the journal. */
  changeOf(record: LibraryRecord): HostedChange {
    switch (record.type) {
      case 'state':
        return {
          type: 'hardState',
          term: record.term,
          votedFor: record.vote,
          commit: record.commit,
          leads: record.leads ?? false,
        };
      case 'entry':
        return { type: 'append', index: record.index, entry: this.entryOf(record) };
      case 'truncate':
        return { type: 'truncate', fromIndex: record.from };
      case 'snapshot':
        return { type: 'snapshot', snapshot: { index: record.index, term: record.term, data: record.data } };
      case 'value':
        return { type: 'value', key: record.key, value: record.value };
      default:
        return refuseRecord(record);
    }
  }

  /** Changes the log as it was written. */
  take(change: HostedChange): void {
    const { log } = this;
    switch (change.type) {
      case 'hardState':
      case 'value':
        return;
      case 'append': {
        const { index, entry } = change;
        if (index <= log.baseIndex || index > log.lastIndex + 1) {
          throw new ContractError(
            `it wrote entry ${index} to a log with the entries ${log.firstIndex} to ${log.lastIndex}`,
          );
        }
        if (index <= log.lastIndex) log.truncateFrom(index);
        log.append(entry);
        return;
      }
      case 'truncate':
        if (change.fromIndex <= log.baseIndex) {
          throw new ContractError(`it removed entry ${change.fromIndex}, which is part of a snapshot`);
        }
        if (change.fromIndex <= log.lastIndex) log.truncateFrom(change.fromIndex);
        return;
      case 'snapshot':
        this.install(change.snapshot);
        return;
      default:
        unreachable(change);
    }
  }

  /** The library applies an entry, and implicitly those before it that have no data. */
  apply(index: number, data: string | null): readonly Applied[] {
    const applied = this.applyEmptyUpTo(index - 1);
    this.lastGiven = index;
    return [...applied, this.applyEntry(index, this.isOwn(index) ? null : this.proposalOf(data))];
  }

  /** Libraries need not apply entries without data. */
  applyEmptyUpTo(last: number): readonly Applied[] {
    if (last <= this.lastApplied) return NONE;
    const applied: Applied[] = [];
    for (let index = this.lastApplied + 1; index <= last && this.log.entryAt(index).command === null; index++) {
      applied.push(this.applyEntry(index, null));
    }
    return applied;
  }

  read(key: string): Outcome {
    return this.machine.apply({ type: 'get', key });
  }

  /**
   * Whether it is time for a new snapshot: it would replace `entries`, or the last one has outdated members. Libraries
   * may refuse to send that one to a new member.
   */
  isSnapshotDue(entries: number): boolean {
    const { lastGiven, snapshot, members } = this;
    if (entries > 0 && lastGiven - (snapshot?.index ?? 0) >= entries) return true;
    return (
      snapshot !== null && snapshot.configurationIndex < members.current.index && members.current.index <= lastGiven
    );
  }

  /** A snapshot of the current state, or null if it would replace nothing. */
  takeSnapshot(): LibrarySnapshot | null {
    const { lastGiven: index, log } = this;
    return index <= log.baseIndex
      ? null
      : { index, term: log.termAt(index), data: this.machine.snapshot(this.members.at(index)) };
  }

  private applyEntry(index: number, proposal: Proposal | null): Applied {
    const value = proposal === null ? null : this.machine.apply(proposal.command);
    this.lastApplied = index;
    return { index, proposal, value, stateHash: this.machine.stateHash };
  }

  private install({ index, term, data }: LibrarySnapshot): void {
    const contents = contentsOf(data);
    const { members } = contents;
    if (members !== undefined && members.index > this.members.current.index) {
      this.members.use(members.index, members.configuration);
    }
    // The node can have applied more than its own snapshot contains.
    const machine = index > this.lastApplied ? this.machine : new HostedStateMachine();
    machine.restore(contents);
    if (index > this.lastApplied) {
      this.lastApplied = index;
      this.lastGiven = index;
    }
    this.log.compactTo(index, term);
    const { index: configurationIndex, configuration } = members ?? this.members.at(0);
    this.snapshot = { index, term, stateHash: machine.stateHash, configuration, configurationIndex };
  }

  private isOwn(index: number): boolean {
    if (index > this.log.lastIndex) return false;
    const entry = this.log.entryAt(index);
    return 'isOwn' in entry && entry.isOwn === true;
  }

  private entryOf({ term, data, isOwn = false }: LibraryRecord & { readonly type: 'entry' }): HostedEntry {
    if (isOwn) {
      const text = data ?? '';
      return {
        term,
        timeUs: 0,
        command: null,
        hash: hashWords(term, hashText(text)),
        bytes: text.length,
        data: text,
        isOwn,
      };
    }
    const proposal = this.proposalOf(data);
    if (proposal === null) {
      return { term, timeUs: 0, command: null, hash: hashWords(term, 0), bytes: 0, data: null, isOwn };
    }
    const { command, hash, data: text } = proposal;
    return { term, timeUs: 0, command, hash: hashWords(term, hash), bytes: text.length, data: text, isOwn };
  }

  private proposalOf(data: string | null): Proposal | null {
    return data === null || data === '' ? null : this.proposals.read(data);
  }
}

/** An adapter in JavaScript can write anything. */
function refuseRecord(record: never): never {
  throw new ContractError(
    `it wrote a record of an unknown type: ${JSON.stringify(record)}; ` +
      'the types are state, entry, truncate, snapshot and value',
  );
}

const NONE: readonly Applied[] = [];
