/** The timers that Go's runtime sets for itself. Usually there is one, for the next goroutine that wakes up. */
import type { Micros } from '../../protocol.ts';

const NS_PER_MS = 1_000_000;
const NS_PER_US = 1000;

export class Timers {
  /** When each timer is due, on the monotonic clock. */
  private readonly dueNs = new Map<number, number>();
  private lastId = 0;

  get isEmpty(): boolean {
    return this.dueNs.size === 0;
  }

  get nextUs(): Micros {
    let nextNs = Infinity;
    for (const dueNs of this.dueNs.values()) if (dueNs < nextNs) nextNs = dueNs;
    return Math.ceil(nextNs / NS_PER_US);
  }

  set(nowNs: number, delayMs: number): number {
    this.dueNs.set(++this.lastId, nowNs + delayMs * NS_PER_MS);
    return this.lastId;
  }

  clear(id: number): void {
    this.dueNs.delete(id);
  }

  /**
   * Returns whether a timer is due. Go clears such a timer as soon as it runs. If it does not, because its own clock is
   * a little behind, the timer is due again a millisecond later.
   */
  expire(nowNs: number): boolean {
    let hasExpired = false;
    for (const [id, dueNs] of this.dueNs) {
      if (dueNs > nowNs) continue;
      hasExpired = true;
      this.dueNs.set(id, nowNs + NS_PER_MS);
    }
    return hasExpired;
  }
}
