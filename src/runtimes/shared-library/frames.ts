/**
 * Synchronous messages between processes, over two pipes. A run is synchronous, so it can't wait for a promise. Each
 * message is its length in four bytes, and then its bytes.
 */
import { readSync, writeSync } from 'node:fs';
import { LibraryFailure } from '../binary-interface/channel.ts';

const FIRST_SIZE = 1 << 16;
/** A longer message is refused. */
const LONGEST = 1 << 28;
/** Stands in place of a length. The next message then says why there is no answer. */
const FAILURE = 0xffff_ffff;

export class Frames {
  private readonly input: number;
  private readonly output: number;
  private bytes = Buffer.alloc(FIRST_SIZE);

  /** Both are file descriptors of pipes that block. */
  constructor(input: number, output: number) {
    this.input = input;
    this.output = output;
  }

  send(data: Uint8Array, length: number): void {
    const frame = Buffer.allocUnsafe(4 + length);
    frame.writeUInt32LE(length);
    frame.set(data.subarray(0, length), 4);
    for (let at = 0; at < frame.length;) at += writeSync(this.output, frame, at);
  }

  /** Makes `receive` of the other side throw this message. */
  sendFailure(message: string): void {
    const header = Buffer.alloc(4);
    header.writeUInt32LE(FAILURE);
    writeSync(this.output, header);
    const text = Buffer.from(message);
    this.send(text, text.length);
  }

  /**
   * Returns null if the other side has closed its pipe. Throws a `LibraryFailure` if the message is too long, or if the
   * other side has sent a failure. The bytes are valid until the next call.
   */
  receive(): { readonly bytes: Buffer; readonly length: number } | null {
    const header = this.fill(4);
    if (header === null) return null;
    const length = header.readUInt32LE(0);
    if (length === FAILURE) {
      const reason = this.receive();
      throw new LibraryFailure(reason?.bytes.toString('utf8', 0, reason.length));
    }
    if (length > LONGEST) throw new LibraryFailure(`its answer is longer than ${LONGEST >> 20} MB`);
    const bytes = this.fill(length);
    return bytes === null ? null : { bytes, length };
  }

  private fill(length: number): Buffer | null {
    if (length > this.bytes.length) this.bytes = Buffer.alloc(2 * length);
    for (let at = 0; at < length;) {
      const read = readSync(this.input, this.bytes, at, length - at, null);
      if (read === 0) return null;
      at += read;
    }
    return this.bytes;
  }
}
