/** Collects the effects of a node's steps, and keeps track of the writes that its process waits for. */
import { assert } from '../../../base/assert.ts';
import type { FileRecord } from '../../../runtimes/files/files.ts';
import type { MaelstromEffect } from '../vocabulary.ts';

export class NodeEffects {
  /** The effects of this step. */
  private ofStep: MaelstromEffect[] = [];
  /**
   * Where the next effect goes. After a blocking write, this is the list of effects that follow when the write is
   * durable.
   */
  private current = this.ofStep;
  private readonly syncs = new Map<number, () => void>();
  private lastSync = 0;
  /** The process waits for its disk, and handles no events. */
  isBlocked = false;

  /** Adds an effect, if there is one. */
  add(effect: MaelstromEffect | null): void {
    if (effect !== null) this.current.push(effect);
  }

  persist(records: readonly FileRecord[], done: () => void): void {
    const sync = ++this.lastSync;
    this.syncs.set(sync, done);
    this.add({ type: 'persist', delta: records, then: [{ type: 'resume', signal: { type: 'synced', sync } }] });
  }

  /** Returns the `done` of a write that has become durable. */
  synced(sync: number): () => void {
    const done = this.syncs.get(sync);
    assert(done !== undefined, 'a sync ends once', sync);
    this.syncs.delete(sync);
    return done;
  }

  persistAndWait(records: readonly FileRecord[]): void {
    const then: MaelstromEffect[] = [];
    this.add({ type: 'persist', delta: records, then });
    this.current = then;
    this.isBlocked = true;
  }

  /** If a blocking write began in this step, adds the signal that lets the process continue after it. */
  continueAfterWrite(): void {
    if (this.current !== this.ofStep) this.add({ type: 'resume', signal: { type: 'continue' } });
  }

  /** Ends a step, and returns its effects. */
  take(): readonly MaelstromEffect[] {
    const effects = this.ofStep;
    this.current = this.ofStep = [];
    return effects;
  }
}
