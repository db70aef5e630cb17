/** Reads what a node finds on its disk when it starts. */
import { unreachable } from '../../../base/assert.ts';
import type { Damaged } from '../../../protocol.ts';
import type { LibraryRecord, LibrarySnapshot, RecoveredDisk } from '../library.ts';
import type { HostedChange, HostedRecord } from '../vocabulary.ts';

type Recovered = { readonly ok: true; readonly disk: RecoveredDisk } | { readonly ok: false; readonly reason: string };

type Entry = LibraryRecord & { readonly type: 'entry' };

/** A crash can damage a write that was not durable yet. It and all later ones are ignored. */
export function recover(records: readonly (HostedRecord | Damaged)[]): Recovered {
  const disk = new Recovery();
  for (const [i, record] of records.entries()) {
    if (record.type === 'damaged') {
      if (record.synced) return { ok: false, reason: `record ${i + 1} of the journal is damaged and had been synced` };
      break;
    }
    for (const change of record.records) disk.change(change);
  }
  return { ok: true, disk: disk.contents() };
}

class Recovery {
  private state: Omit<HostedChange & { readonly type: 'hardState' }, 'type'> = {
    term: 0,
    votedFor: null,
    commit: 0,
    leads: false,
  };
  private snapshot: LibrarySnapshot | null = null;
  private entries: Entry[] = [];
  private readonly values = new Map<string, string>();

  change(change: HostedChange): void {
    switch (change.type) {
      case 'hardState':
        this.state = change;
        return;
      case 'append': {
        const {
          index,
          entry: { term, data, isOwn },
        } = change;
        this.entries.length = index - this.firstIndex;
        this.entries.push({ type: 'entry', index, term, data, ...(isOwn ? { isOwn } : {}) });
        return;
      }
      case 'truncate':
        this.entries.length = Math.min(this.entries.length, change.fromIndex - this.firstIndex);
        return;
      case 'snapshot': {
        const { index, term } = change.snapshot;
        const place = index - this.firstIndex;
        this.entries = this.entries[place]?.term === term ? this.entries.slice(place + 1) : [];
        this.snapshot = change.snapshot;
        return;
      }
      case 'value':
        this.values.set(change.key, change.value);
        return;
      default:
        unreachable(change);
    }
  }

  contents(): RecoveredDisk {
    const {
      state: { term, votedFor: vote, commit, leads },
      snapshot,
      entries,
    } = this;
    const [first, last] = [this.firstIndex - 1, this.firstIndex + entries.length - 1];
    return {
      term,
      vote,
      leads,
      commit: Math.max(first, Math.min(commit, last)),
      snapshot,
      entries,
      values: Object.fromEntries(this.values),
    };
  }

  private get firstIndex(): number {
    return (this.snapshot?.index ?? 0) + 1;
  }
}
