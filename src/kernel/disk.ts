/**
 * The disk of one node: a journal of records, of which the first ones are durable. Writes go to a buffer. One
 * sync at a time makes all records durable that were written before it began, and then releases the effects
 * that waited for these writes, in their order. A crash keeps a random number of the unsynced records, and
 * may leave the next one torn. It can also lose a single unsynced record and keep later ones.
 *
 * Records that a later durable record supersedes are dropped, but lengths still include them. When a node
 * boots, lengths start again from the records that it receives. The fields for faults (slow, stalled, full or
 * lying disks, and sync errors) are set by the files in `faults/`.
 */
import { assert } from '../base/assert.ts';
import { shortList } from '../base/lists.ts';
import type { Damaged, Effect, Micros, NodeId, Protocol } from '../protocol.ts';
import type { Chooser } from './choices.ts';
import { damagedRecord } from './decisions/damaged-record.ts';
import { missingRecord } from './decisions/missing-record.ts';
import { survivingRecords } from './decisions/surviving-records.ts';
import { syncTime } from './decisions/sync-time.ts';
import { tornRecord } from './decisions/torn-record.ts';
import type { DiskSettings, Latency } from './plan-parts.ts';

export const TORN: Damaged = { type: 'damaged', synced: false };
const ROTTEN: Damaged = { type: 'damaged', synced: true };

/**
 * A write that is not durable yet. The effects in `then` are released when the first `length` records are
 * durable.
 */
export interface PendingWrite {
  readonly write: Effect & { readonly type: 'persist' };
  readonly length: number;
  /** The event that requested it. */
  readonly cause: number;
}

/** What a crash did to the journal. `kept` of the `unsynced` records remain, and the next one may be torn. */
export interface CrashDamage {
  readonly unsynced: number;
  readonly kept: number;
  readonly torn: boolean;
  /** How many of the unsynced records the disk had reported as durable. Absent: none. */
  readonly lied?: number;
}

/** A disk is also the queue entry for the end of its running sync. */
export class Disk {
  readonly type = 'sync';
  readonly node: NodeId;
  /** Syncs that begin now take this much longer. */
  extraUs: Micros = 0;
  /** For how long each write blocks the node. */
  blockUs: Micros = 0;
  /** How many faults prevent syncs from ending, leave no space for records, or make syncs lie. */
  stalls = 0;
  fills = 0;
  lies = 0;
  /** How long the node stays down after a write to the full disk. Undefined: until something restarts it. */
  fullDownUs: Micros | undefined = undefined;
  /** Makes the next sync fail when it ends. */
  error: { readonly downUs: Micros | undefined } | null = null;
  private readonly settings: DiskSettings;
  /** How long syncs take. It differs from `settings.sync` after the heal. */
  private sync: Latency;
  private readonly choices: Chooser;
  private readonly protocol: Pick<Protocol, 'supersedes'>;
  /** The journal. Its first `dropped - removed` records are superseded, and are removed together later. */
  private readonly records: unknown[];
  /**
   * How many records have been superseded since the node booted, and how many of these have been removed from
   * `records`.
   */
  private dropped = 0;
  private removed = 0;
  /** The length of the journal up to each record that supersedes earlier ones and is not durable yet. */
  private superseding: number[] = [];
  /** How many records syncs have reported as durable, and how many really are. */
  private durableCount: number;
  private keptCount: number;
  private waiting: PendingWrite[] = [];
  /** The writes of the running sync. Meaningless while `runningLength` is 0. */
  private running: PendingWrite[] = [];
  /** Durable writes whose effects are being released, one after the other. */
  private releasing: PendingWrite[] | null = null;
  /** The length of the journal that the running sync makes durable. 0 if none is running. */
  private runningLength = 0;
  /**
   * When the running sync ends; null while it is postponed. Queue entries with another time belong to an earlier life
   * of the node.
   */
  private endsUs: Micros | null = -1;
  /** The event that caused the sync that a stall holds. */
  private heldFor: number | null = null;
  private syncs = 0;
  private crashes = 0;
  private damages = 0;

  constructor(
    node: NodeId,
    initial: readonly unknown[],
    settings: DiskSettings,
    choices: Chooser,
    protocol: Pick<Protocol, 'supersedes'> = {},
  ) {
    this.node = node;
    this.records = [];
    this.settings = settings;
    this.sync = settings.sync;
    this.choices = choices;
    this.protocol = protocol;
    this.durableCount = initial.length;
    this.keptCount = initial.length;
    this.append(initial);
  }

  /**
   * From now on, no sync takes unusually long. If this also applies to the running one, returns when it ends.
   */
  calm(nowUs: Micros): Micros | undefined {
    const { sync } = this;
    this.sync = { ...sync, tailPpm: 0 };
    if (this.runningLength === 0 || (this.endsUs ?? Infinity) <= nowUs + 2 * sync.medianUs) return undefined;
    this.endsUs = nowUs + sync.medianUs;
    return this.endsUs;
  }

  /** How many records were written, including the dropped ones. */
  get length(): number {
    return this.removed + this.records.length;
  }

  /** How many of all written records are durable. */
  get durableLength(): number {
    return this.durableCount;
  }

  /** The records that a node receives when it boots. */
  contents(): readonly unknown[] {
    return this.records.slice(this.dropped - this.removed);
  }

  /** Whether all writes are durable and released, so that a write without records has nothing to wait for. */
  get isSettled(): boolean {
    return this.length === this.durableCount && this.releasing === null;
  }

  /** Appends the records of a write that has to wait. If this starts a sync, returns when it ends. */
  persist(write: Effect & { readonly type: 'persist' }, nowUs: Micros, cause: number): Micros | undefined {
    this.append(write.delta);
    const { length } = this;
    const pending = { write, length, cause };
    if (length === this.durableCount && this.releasing !== null) {
      this.releasing.push(pending);
      return undefined;
    }
    if (length === this.runningLength) this.running.push(pending);
    else this.waiting.push(pending);
    return this.next(nowUs);
  }

  /**
   * The queue entry of a sync has come up. Returns the writes to release, or undefined if the entry is stale.
   * The list grows if released effects write nothing and only wait for earlier writes. The caller must call
   * `released` at the end.
   */
  complete(nowUs: Micros): readonly PendingWrite[] | undefined {
    if (!this.isDue(nowUs)) return undefined;
    const released = this.running;
    this.durableCount = this.runningLength;
    if (this.lies === 0) {
      this.keptCount = this.runningLength;
      if (this.superseding.length > 0) this.dropSuperseded();
    }
    this.runningLength = 0;
    this.releasing = released;
    return released;
  }

  released(): void {
    this.releasing = null;
  }

  /** Starts the next sync if writes are waiting, after `released`. Returns when it ends. */
  next(nowUs: Micros): Micros | undefined {
    if (this.waiting.length === 0 || this.runningLength !== 0) return undefined;
    return this.startSync(nowUs);
  }

  /**
   * Delays the end of a sync that ends now until `resume`, because its node is paused. Returns whether there is one.
   */
  postpone(nowUs: Micros): boolean {
    if (!this.isDue(nowUs)) return false;
    this.endsUs = null;
    return true;
  }

  /** Lets the postponed sync end now. Returns whether there is one. */
  resume(nowUs: Micros): boolean {
    if (this.endsUs !== null || this.runningLength === 0) return false;
    this.endsUs = nowUs;
    return true;
  }

  /** Whether a sync ends now. */
  isDue(nowUs: Micros): boolean {
    return this.endsUs === nowUs && this.runningLength !== 0;
  }

  /**
   * Holds a sync that ends now until `letGo`. `cause` is the event that caused it. Returns whether there is
   * one.
   */
  hold(nowUs: Micros, cause: number): boolean {
    if (!this.postpone(nowUs)) return false;
    this.heldFor = cause;
    return true;
  }

  /** Ends the held sync now. Returns the event that caused it, or null if none is held. */
  letGo(nowUs: Micros): number | null {
    const cause = this.heldFor;
    this.heldFor = null;
    return cause !== null && this.resume(nowUs) ? cause : null;
  }

  crash(): CrashDamage {
    const unsynced = this.length - this.keptCount;
    const lied = this.durableCount - this.keptCount;
    const ordinal = ++this.crashes;
    const survivors = Math.min(this.choices.decide(survivingRecords, ordinal, unsynced), unsynced);
    const kept = lied > 0 ? 0 : survivors;
    const torn = this.choices.decide(tornRecord, ordinal, this.settings.tornPpm) && kept < unsynced;
    const missing = this.choices.decide(missingRecord, ordinal, { survivors: kept, gapPpm: this.settings.gapPpm ?? 0 });
    if (kept < unsynced) {
      const length = this.keptCount + kept;
      this.records.length = length - this.removed;
      this.superseding = this.superseding.filter((position) => position <= length);
    }
    if (torn) this.records.push(TORN);
    const hasGap = missing > 0 && missing < kept;
    if (hasGap) this.records[this.keptCount - this.removed + missing - 1] = TORN;
    this.waiting = [];
    this.running = [];
    this.releasing = null;
    this.runningLength = 0;
    this.endsUs = -1;
    this.heldFor = null;
    if (hasGap) return { unsynced, kept: missing - 1, torn: true };
    return lied > 0 ? { unsynced, kept, torn, lied } : { unsynced, kept, torn };
  }

  /**
   * Replaces one of the durable records with the result of `change`. Records for which that is null cannot be
   * chosen. Returns the position of the record in the journal, from 1, or 0 if there is none. Consumes one
   * draw in any case.
   */
  damage(change: (record: unknown, ordinal: number) => unknown): number {
    const ordinal = ++this.damages;
    const first = this.dropped - this.removed;
    const positions: number[] = [];
    const changed: unknown[] = [];
    for (let position = first; position < this.keptCount - this.removed; position++) {
      const record = this.records[position];
      const other = record === ROTTEN ? null : change(record, ordinal);
      if (other === null) continue;
      positions.push(position);
      changed.push(other);
    }
    const chosen = Math.min(this.choices.decide(damagedRecord, ordinal, positions.length), positions.length - 1);
    const position = positions[chosen];
    if (position === undefined) return 0;
    this.records[position] = changed[chosen];
    return position - first + 1;
  }

  /** Makes one of the durable records unreadable. Returns its position as `damage` does. */
  rot(): number {
    return this.damage(() => ROTTEN);
  }

  /** Replaces the disk with an empty one. The node must be down. */
  lose(): void {
    this.records.length = 0;
    this.superseding = [];
    this.dropped = 0;
    this.removed = 0;
    this.durableCount = 0;
    this.keptCount = 0;
  }

  /**
   * Called when the node has booted. Removes the torn record and all later ones, makes the surviving records
   * durable, and starts counting from them.
   */
  repair(): void {
    const torn = this.records.indexOf(TORN, this.keptCount - this.removed);
    if (torn >= 0) {
      this.records.length = torn;
      this.superseding = this.superseding.filter((position) => position <= this.length);
    }
    const before = this.dropped;
    this.removeDropped();
    this.durableCount = this.records.length;
    this.keptCount = this.records.length;
    this.superseding = this.superseding.map((position) => position - before);
    this.dropped = 0;
    this.removed = 0;
    if (this.superseding.length > 0) this.dropSuperseded();
  }

  private append(delta: readonly unknown[]): void {
    const { protocol, records, removed } = this;
    for (const record of delta) {
      records.push(record);
      if (protocol.supersedes?.(record) === true) this.superseding.push(removed + records.length);
    }
  }

  /**
   * Drops all records before the last durable one that supersedes earlier records. Each dropped record costs
   * O(1) on average.
   */
  private dropSuperseded(): void {
    let durable = 0;
    while ((this.superseding[durable] ?? Infinity) <= this.keptCount) durable++;
    const last = this.superseding[durable - 1];
    if (last === undefined) return;
    this.superseding.splice(0, durable);
    this.dropped = last - 1;
    // Removes them only if at least as many records are removed as stay, because the others must be moved.
    if (2 * (this.dropped - this.removed) >= this.records.length) this.removeDropped();
  }

  private removeDropped(): void {
    const count = this.dropped - this.removed;
    if (count > 0) this.records.splice(0, count);
    this.removed = this.dropped;
  }

  private startSync(nowUs: Micros): Micros {
    assert(this.waiting.length > 0 && this.runningLength === 0, 'one sync at a time, and of something');
    this.running = this.waiting;
    this.waiting = shortList();
    this.runningLength = this.length;
    this.endsUs = nowUs + this.choices.decide(syncTime, ++this.syncs, this.sync) + this.extraUs;
    return this.endsUs;
  }
}
