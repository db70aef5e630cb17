/**
 * Writes and reads the numbers and texts of the binary format, in which libraries receive events and answer them. All
 * numbers are unsigned and little-endian; those of 64 bits stay below 2^53. `table.ts` defines the events and answers.
 */

const encoder = new TextEncoder();

const HIGH = 0x1_0000_0000;
const FIRST_SIZE = 4096;

/** Writes requests. It reuses its memory, so a request is valid only until the next one begins. */
export class RequestWriter {
  length = 0;
  bytes = new Uint8Array(FIRST_SIZE);
  private view = new DataView(this.bytes.buffer);

  begin(event: number, node: number): void {
    this.length = 0;
    this.u8(event);
    this.u32(node);
  }

  u8(value: number): void {
    this.reserve(1);
    this.view.setUint8(this.length, value);
    this.length += 1;
  }

  u32(value: number): void {
    this.reserve(4);
    this.view.setUint32(this.length, value, true);
    this.length += 4;
  }

  u64(value: number): void {
    this.reserve(8);
    this.view.setUint32(this.length, value % HIGH, true);
    this.view.setUint32(this.length + 4, Math.floor(value / HIGH), true);
    this.length += 8;
  }

  data(bytes: Uint8Array): void {
    this.u32(bytes.length);
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Text that has only ASCII characters. */
  ascii(text: string): void {
    const { length } = text;
    this.u32(length);
    this.reserve(length);
    const { bytes } = this;
    const start = this.length;
    for (let i = 0; i < length; i++) bytes[start + i] = text.charCodeAt(i);
    this.length += length;
  }

  text(text: string): void {
    this.data(encoder.encode(text));
  }

  private reserve(more: number): void {
    if (this.length + more <= this.bytes.length) return;
    const larger = new Uint8Array(2 * (this.length + more));
    larger.set(this.bytes);
    this.bytes = larger;
    this.view = new DataView(larger.buffer);
  }
}

/** The answer does not have the format that it should have. */
export class WireError extends Error {
  override readonly name = 'WireError';
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Reads answers. Every read beyond the end throws a `WireError`. */
export class AnswerReader {
  private bytes: Uint8Array = new Uint8Array();
  private view: DataView = new DataView(this.bytes.buffer);
  private at = 0;
  private end = 0;

  /** The answer is the first `length` bytes of `bytes`, which may be the same memory each time. */
  begin(bytes: Uint8Array, length: number): void {
    if (bytes !== this.bytes) {
      this.bytes = bytes;
      this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    }
    this.at = 0;
    this.end = length;
  }

  get isAtEnd(): boolean {
    return this.at >= this.end;
  }

  u8(): number {
    return this.view.getUint8(this.skip(1));
  }

  u32(): number {
    return this.view.getUint32(this.skip(4), true);
  }

  u64(): number {
    const at = this.skip(8);
    const high = this.view.getUint32(at + 4, true);
    if (high >= 0x20_0000) throw new WireError('its answer has a number above 2^53');
    return high * HIGH + this.view.getUint32(at, true);
  }

  /** A copy, because the memory is used again. */
  data(): Uint8Array {
    const length = this.u32();
    const at = this.skip(length);
    return new Uint8Array(this.bytes.subarray(at, at + length));
  }

  /** Text that should have only ASCII characters. */
  ascii(): string {
    return this.text();
  }

  /** Text in UTF-8. */
  text(): string {
    const length = this.u32();
    const at = this.skip(length);
    return decoder.decode(this.bytes.subarray(at, at + length));
  }

  private skip(length: number): number {
    const { at } = this;
    this.at = at + length;
    if (this.at > this.end) throw new WireError(`its answer ends after ${this.end} bytes, in the middle of a value`);
    return at;
  }
}
