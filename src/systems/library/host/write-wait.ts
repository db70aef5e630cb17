/**
 * A node that waits for a write (`LibraryHost.writeAndWait`). The library itself can't be stopped in the middle of a
 * call, so the host postpones what it requests after the write, and defers the events that arrive in the meantime.
 */
import { present } from '../../../base/assert.ts';
import type { HostedEvent } from '../vocabulary.ts';

export class WriteWait {
  /** What the node does after the write; undefined: it does not wait. */
  private postponed: (() => void)[] | undefined;
  /** Events that the node has not handled yet, because it waited. */
  private readonly deferred: HostedEvent[] = [];

  get isBlocked(): boolean {
    return this.postponed !== undefined;
  }

  /** The deferred event that the node can handle next. Undefined if there is none, or if the node waits again. */
  get nextEvent(): HostedEvent | undefined {
    return this.postponed === undefined ? this.deferred[0] : undefined;
  }

  /** Starts to wait. `first` runs when the write is durable, before everything that is postponed. */
  block(first: () => void): void {
    this.postponed = [first];
  }

  /** Call this only while the node is blocked. */
  postpone(action: () => void): void {
    present(this.postponed, 'only a blocked node postpones').push(action);
  }

  /** The write is durable. If an action waits for another write, the later ones are postponed again. */
  unblock(): void {
    const actions = this.postponed ?? [];
    this.postponed = undefined;
    for (const action of actions) action();
  }

  /** Keeps the event for later if the node waits, or if earlier events are not handled yet. Returns whether it did. */
  defers(event: HostedEvent): boolean {
    if (this.postponed === undefined && this.deferred.length === 0) return false;
    this.deferred.push(event);
    return true;
  }

  /** The node has handled the first deferred event. */
  eventHandled(): void {
    this.deferred.shift();
  }
}
