/** Keeps the lines of a program's error output that are shown when it ends. */

const LAST_LINES = 16;
/** Go, Rust and Java print the reason of a crash first, and then a stack of any length. */
const REASON = /^(?:panic: |fatal error: |thread '.*' panicked at |Exception in thread )/;
/** So many lines are kept from the reason on. They contain the place of the crash. */
const REASON_LINES = 12;

export class LastErrors {
  private count = 0;
  private readonly last: string[] = [];
  /** The lines from the last reason on. `start` is the number of lines before them. */
  private reason: { readonly start: number; readonly lines: string[] } | null = null;

  add(lines: readonly string[]): void {
    for (const line of lines) {
      if (REASON.test(line)) this.reason = { start: this.count, lines: [] };
      if (this.reason !== null && this.reason.lines.length < REASON_LINES) this.reason.lines.push(line);
      this.count++;
      if (this.last.push(line) > LAST_LINES) this.last.shift();
    }
  }

  /** The reason of a crash and the last lines, with a mark wherever lines are missing. */
  shown(): readonly string[] {
    const { reason, last } = this;
    const lastStart = this.count - last.length;
    if (reason === null || reason.start >= lastStart) return [...gap(lastStart), ...last];
    const first = reason.lines.slice(0, lastStart - reason.start);
    return [...gap(reason.start), ...first, ...gap(lastStart - reason.start - first.length), ...last];
  }
}

function gap(lines: number): readonly string[] {
  return lines === 0 ? [] : [`… ${lines} ${lines === 1 ? 'line' : 'lines'} not shown`];
}
