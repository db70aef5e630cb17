/**
 * A rolling digest of 32-bit words, which gives the same result in Node.js and in browsers. It is not
 * cryptographic. It has two halves of 32 bits, each mixed like a block of MurmurHash3, with different
 * constants.
 */

/** Receives the data for a digest as 32-bit integers. */
export interface Sink {
  word(value: number): void;
}

export class Digest implements Sink {
  private a = 0x9e3779b9 | 0;
  private b = 0x243f6a88 | 0;

  word(value: number): void {
    const a = Math.imul(this.a ^ value, 0xcc9e2d51);
    const b = Math.imul(this.b + value, 0x85ebca6b);
    // Both steps are reversible. Two digests that differ therefore stay different while they receive equal
    // words.
    this.a = (((a << 15) | (a >>> 17)) + b) | 0;
    this.b = ((b << 13) | (b >>> 19)) ^ this.a;
  }

  /** Adds a positive or negative integer of up to 53 bits. */
  integer(value: number): void {
    this.word(value | 0);
    this.word(Math.floor(value / 0x1_0000_0000));
  }

  text(value: string): void {
    this.word(value.length);
    for (let i = 0; i < value.length; i++) this.word(value.charCodeAt(i));
  }

  /** Returns the digest as 16 hexadecimal digits. More words can be added afterwards. */
  hex(): string {
    const a = this.a ^ (this.b >>> 5);
    return hex32(finish(a)) + hex32(finish(this.b ^ Math.imul(a, 0xc2b2ae35)));
  }
}

/** Adds a complete JSON value, with members in their order. Slow, so use it only for rare events. */
export function digestJson(value: unknown, sink: Sink): void {
  if (typeof value === 'string') {
    sink.word(hashText(value));
  } else if (typeof value === 'number') {
    sink.word(value | 0);
    sink.word((value * 0x1_0000) | 0);
    sink.word((value / 0x1_0000_0000) | 0);
  } else if (typeof value === 'object' && value !== null) {
    const keys = Object.keys(value);
    const members: readonly unknown[] = Object.values(value);
    sink.word(keys.length);
    for (let i = 0; i < keys.length; i++) {
      sink.word(hashText(keys[i] ?? ''));
      digestJson(members[i], sink);
    }
  } else {
    sink.word(hashText(String(value)));
  }
}

/** Returns a 32-bit hash of a text. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return finish(hash ^ text.length);
}

/** Returns a 32-bit hash of two 32-bit words. Their order matters. */
export function hashWords(first: number, second: number): number {
  const mixed = (Math.imul(first ^ 0x2545f491, 0xcc9e2d51) + Math.imul(second ^ 0x5bd1e995, 0x1b873593)) | 0;
  return finish(mixed ^ (mixed >>> 15));
}

/**
 * Combines four words into one. If exactly one of them differs, so does the result. Faster than a hash, but not as well
 * mixed.
 */
export function combined(first: number, second: number, third: number, fourth: number): number {
  return (Math.imul(first, 0x9e3779b1) + Math.imul(second, 0x85ebca77) + Math.imul(third, 0xc2b2ae3d) + fourth) | 0;
}

/** The finaliser of MurmurHash3: every bit of the input affects every bit of the output. */
function finish(value: number): number {
  let hash = value;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

function hex32(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
