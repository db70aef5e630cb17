/** The standard input of a process. At most one read waits for more input, because Go's `os.Stdin` has a lock. */
import { ThrownValue } from './values.ts';

interface Reader {
  readonly target: Uint8Array;
  readonly done: (length: number) => void;
}

export class StandardInput {
  private readonly chunks: Uint8Array[] = [];
  private hasEnded = false;
  private reader: Reader | null = null;

  /** The program has to be resumed when there is input, see direct-calls.ts. */
  private isPaused = false;

  get isAwaited(): boolean {
    return this.reader !== null || this.isPaused;
  }

  /** The program waits for input that exists. */
  get canResume(): boolean {
    return this.isPaused && this.isReady;
  }

  /** Null: the input ends. */
  append(chunk: Uint8Array | null): void {
    if (chunk === null) this.hasEnded = true;
    else if (chunk.length > 0) this.chunks.push(chunk);
    this.serve();
  }

  /** Calls `done` with the number of bytes when there are any, or with 0 at the end of the input. */
  read(target: Uint8Array, done: (length: number) => void): void {
    if (this.reader !== null) throw new ThrownValue('another read of the standard input is waiting', 'EAGAIN');
    this.reader = { target, done };
    this.serve();
  }

  /**
   * Returns the number of bytes, or null if there is no input yet. Then `canResume` says when to resume the program.
   */
  readNow(target: Uint8Array): number | null {
    this.isPaused = !this.isReady;
    return this.isReady ? this.take(target) : null;
  }

  private get isReady(): boolean {
    return this.chunks.length > 0 || this.hasEnded;
  }

  private serve(): void {
    const { reader } = this;
    if (reader === null || !this.isReady) return;
    this.reader = null;
    reader.done(this.take(reader.target));
  }

  private take(target: Uint8Array): number {
    let length = 0;
    while (length < target.length) {
      const chunk = this.chunks.shift();
      if (chunk === undefined) break;
      const part = chunk.subarray(0, target.length - length);
      target.set(part, length);
      length += part.length;
      if (part.length < chunk.length) this.chunks.unshift(chunk.subarray(part.length));
    }
    return length;
  }
}
