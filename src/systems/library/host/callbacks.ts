/** The callbacks of the writes of one node. */

/** The share of the callbacks that come late, if the library allows it. */
const LATE = 0.25;

export class Callbacks {
  private readonly waiting = new Map<number, () => void>();
  /** Callbacks that come after a later one. */
  private late: (() => void)[] = [];
  private last = 0;
  private readonly random: (() => number) | null;

  /** `random` decides which callbacks come late. Null: none. */
  constructor(random: (() => number) | null) {
    this.random = random;
  }

  /** Whether the library waits for a write. */
  get areAwaited(): boolean {
    return this.waiting.size > 0;
  }

  /** Returns the number of the write. */
  add(done: () => void): number {
    this.waiting.set(++this.last, done);
    return this.last;
  }

  /** This write is durable. */
  stored(write: number): void {
    const done = this.waiting.get(write);
    this.waiting.delete(write);
    if (done === undefined) return;
    if (this.random !== null && this.random() < LATE) {
      this.late.push(done);
      return;
    }
    done();
    this.makeUp();
  }

  /** Calls the callbacks that are late. */
  makeUp(): void {
    const { late } = this;
    if (late.length === 0) return;
    this.late = [];
    for (const done of late.reverse()) done();
  }
}
