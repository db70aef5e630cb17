/** Divides the output of a program into lines. */

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const NEW_LINE = 0x0a;

export class LineReader {
  /** The bytes after the last complete line. */
  private rest: Uint8Array[] = [];

  /** Returns the lines that are complete now. */
  read(bytes: Uint8Array): readonly string[] {
    const end = bytes.lastIndexOf(NEW_LINE);
    if (end < 0) {
      this.rest.push(bytes.slice());
      return [];
    }
    const text = decoder.decode(
      this.rest.length === 0 ? bytes.subarray(0, end) : joined([...this.rest, bytes.subarray(0, end)]),
    );
    this.rest = end + 1 < bytes.length ? [bytes.slice(end + 1)] : [];
    return text.includes('\n') ? text.split('\n') : [text];
  }

  /** The last line, if it has no end yet. */
  get unfinished(): string {
    return decoder.decode(joined(this.rest));
  }
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}
