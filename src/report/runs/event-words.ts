/** Describes single events of a run, in the same words as the timeline. */
import type { Trace } from '../../kernel/trace.ts';
import type { Micros } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { grouped } from '../terminal/table.ts';
import { Causes } from './timeline-causes.ts';
import { type Line, describeEvent } from './timeline-lines.ts';

/** If there are more events than this, only their number is given. */
const MOST_SHOWN = 4;

export class EventWords {
  private readonly trace: Trace;
  private readonly narrator: Narrator;
  private readonly operator: number | undefined;
  private readonly causes: Causes;

  /** The trace must be complete. `operator` is the client number of the operator, if there is one. */
  constructor(trace: Trace, narrator: Narrator, operator: number | undefined) {
    this.trace = trace;
    this.narrator = narrator;
    this.operator = operator;
    this.causes = new Causes(trace.events);
  }

  /** Virtual time of this event, or of the last visible event before it. */
  timeOf(event: number): Micros {
    const last = this.trace.events.findLast((traced) => traced.event <= event)?.event;
    return this.trace.events.find((traced) => traced.event === last)?.timeUs ?? 0;
  }

  at(event: number): string {
    if (event === 0) return 'the start';
    const lines = this.linesOf(event, event);
    const news = lines.filter(({ weight }) => weight === 'news');
    return sentence(news.length > 0 ? news : lines) ?? 'no visible change';
  }

  /** Describes the important events after `after`, up to and including `until`. */
  between(after: number, until: number): string {
    if (until === after + 1) return this.at(until);
    const news = this.linesOf(after + 1, until).filter(({ weight }) => weight === 'news');
    if (news.length > MOST_SHOWN) return `${grouped(news.length)} events`;
    return sentence(news) ?? 'only routine events';
  }

  private linesOf(from: number, to: number): readonly Line[] {
    return this.trace.events
      .filter(({ event }) => event >= from && event <= to)
      .flatMap((traced) => describeEvent(traced, this.causes, this.narrator, this.operator));
  }
}

function sentence(lines: readonly Line[]): string | null {
  return lines.length === 0 ? null : lines.map(({ subject, text }) => `${subject} ${text}`).join('; ');
}
