/**
 * The timeline of a run: when something happened, to which node, and why. Routine events, such as heartbeats
 * and their replies, are only counted. Each violation is listed where it was found, and again at the end with
 * its source.
 */
import { printable } from '../../base/printable.ts';
import type { Violation } from '../../facts/checker.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Micros } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { wrap } from '../terminal/wrap.ts';
import { Causes } from './timeline-causes.ts';
import { type Line, describeEvent } from './timeline-lines.ts';

/** Formats a text according to its role. It may add colours, but it must not change the text itself. */
export type Paint = (look: 'time' | 'subject' | 'cause' | 'quiet' | 'violation', text: string) => string;

export interface TimelineOptions {
  readonly paint?: Paint;
  /** The width of the lines, in characters. */
  readonly width?: number;
  /** The client number of the operator, if there is one. */
  readonly operator?: number;
}

const SUBJECT_WIDTH = 9;
const TIME_WIDTH = 12;
const EVENT_WIDTH = 7;
const INDENT = TIME_WIDTH + EVENT_WIDTH + SUBJECT_WIDTH + 6;

/** Returns the lines of the timeline, including the violations at its end. */
export function timeline(
  trace: Trace,
  narrator: Narrator,
  violations: readonly Violation[],
  options: TimelineOptions = {},
): readonly string[] {
  const paint = options.paint ?? ((_look, text) => text);
  const width = Math.max(40, (options.width ?? 110) - INDENT);
  const page = new Page(paint, width);
  const events = trace.events;
  const causes = new Causes(events);
  const waiting = violations.slice();
  if (trace.forgotten > 0) page.remark(`the first ${trace.forgotten} events are not shown`);
  for (const event of events) {
    while (waiting[0] !== undefined && waiting[0].event < event.event) page.violation(waiting.shift());
    for (const line of describeEvent(event, causes, narrator, options.operator)) page.line(line);
    while (waiting[0]?.event === event.event) page.violation(waiting.shift());
  }
  for (const violation of waiting) page.violation(violation);
  page.fold();
  return [...page.lines, '', ...verdict(violations, events.at(-1)?.timeUs ?? 0, paint)];
}

class Page {
  readonly lines: string[] = [];
  private readonly paint: Paint;
  private readonly width: number;
  private folded = 0;

  constructor(paint: Paint, width: number) {
    this.paint = paint;
    this.width = width;
  }

  line({ timeUs, event, subject, text, cause, weight }: Line): void {
    if (weight === 'folded') this.folded++;
    if (weight !== 'news') return;
    this.fold();
    const { paint } = this;
    const [first = '', ...rest] = wrap(text, this.width);
    const when = paint('time', `${inMilliseconds(timeUs).padStart(TIME_WIDTH - 3)} ms`);
    const number = paint('cause', (event === null ? '' : `#${event}`).padStart(EVENT_WIDTH));
    this.lines.push(`${when}  ${number}  ${paint('subject', subject.padEnd(SUBJECT_WIDTH))}  ${first}`);
    for (const more of rest) this.lines.push(`${' '.repeat(INDENT)}${more}`);
    if (cause !== null) this.addCause(cause, (rest.at(-1) ?? first).length);
  }

  violation(violation: Violation | undefined): void {
    if (violation === undefined) return;
    this.fold();
    const text = `✗ ${violation.checker}: ${violation.message} (${violation.source})`;
    for (const more of wrap(text, this.width)) this.lines.push(`${' '.repeat(INDENT)}${this.paint('violation', more)}`);
  }

  remark(text: string): void {
    this.lines.push(`${' '.repeat(INDENT)}${this.paint('quiet', `… ${text}`)}`);
  }

  /** Counts the routine events since the last line. */
  fold(): void {
    if (this.folded > 0) this.remark(this.folded === 1 ? '1 routine event' : `${this.folded} routine events`);
    this.folded = 0;
  }

  private addCause(cause: string, used: number): void {
    const text = this.paint('cause', `← ${cause}`);
    const last = this.lines.length - 1;
    if (used + cause.length + 5 <= this.width) this.lines[last] = `${this.lines[last] ?? ''}   ${text}`;
    else this.lines.push(`${' '.repeat(INDENT)}${text}`);
  }
}

/** Lists all violations in full, at the end of the timeline. */
function verdict(violations: readonly Violation[], endUs: Micros, paint: Paint): readonly string[] {
  if (violations.length === 0) return [`No violation until ${inMilliseconds(endUs)} ms.`];
  return violations.flatMap(({ checker, class: kind, message, source, event, timeUs, evidence = [] }) => [
    paint('violation', `VIOLATION of ${printable(checker)} (${kind}) at event #${event}, ${inMilliseconds(timeUs)} ms`),
    ...wrap(message, 100).map((line) => `  ${line}`),
    ...evidence.map((line) => `    ${printable(line)}`),
    `  see ${printable(source)}`,
  ]);
}

/** Formats a time as `1204.500`: in milliseconds, with all microseconds. */
function inMilliseconds(us: Micros): string {
  return `${Math.floor(us / 1000)}.${String(us % 1000).padStart(3, '0')}`;
}
