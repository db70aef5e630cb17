/** Synchronous messages to a process as lines of text. */
import { readSync, writeSync } from 'node:fs';
import { LibraryFailure } from '../binary-interface/channel.ts';

const FIRST_SIZE = 1 << 16;
/** A longer answer is refused. */
const LONGEST = 1 << 26;
const LINE_FEED = 10;

export class Lines {
  private readonly input: number;
  private readonly output: number;
  private bytes = Buffer.alloc(FIRST_SIZE);
  /** The bytes up to here have been read, and those up to `from` have been returned. */
  private end = 0;
  private from = 0;

  /** Both are file descriptors of pipes that block. */
  constructor(input: number, output: number) {
    this.input = input;
    this.output = output;
  }

  send(text: string): void {
    const line = Buffer.from(`${text}\n`);
    for (let at = 0; at < line.length;) at += writeSync(this.output, line, at);
  }

  /** Returns null if the other side has closed its pipe. Throws a `LibraryFailure` if the line is too long. */
  receive(): string | null {
    let searched = this.from;
    for (;;) {
      const found = this.bytes.subarray(0, this.end).indexOf(LINE_FEED, searched);
      if (found >= 0) {
        const line = this.bytes.toString('utf8', this.from, found);
        this.from = found + 1;
        return line;
      }
      searched = this.end - this.from;
      this.makeRoom();
      const read = readSync(this.input, this.bytes, this.end, this.bytes.length - this.end, null);
      if (read === 0) return null;
      this.end += read;
    }
  }

  /** Moves the unread bytes to the start, and enlarges the memory if it is full. */
  private makeRoom(): void {
    this.bytes.copyWithin(0, this.from, this.end);
    this.end -= this.from;
    this.from = 0;
    if (this.end < this.bytes.length) return;
    if (this.end >= LONGEST) throw new LibraryFailure(`its answer is longer than ${LONGEST >> 20} MB`);
    const larger = Buffer.alloc(2 * this.bytes.length);
    this.bytes.copy(larger);
    this.bytes = larger;
  }
}
