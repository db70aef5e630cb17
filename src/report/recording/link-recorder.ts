/**
 * Records when each link was closed. Several faults can close a link at the same time, which gives a single
 * span.
 */
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import type { LinkSpan } from './run-view.ts';

export class LinkRecorder {
  private readonly spans: (LinkSpan & { toUs: Micros })[] = [];
  /** The links that are currently closed. The keys are written as `1>2`. */
  private readonly closed = new Map<string, LinkSpan & { toUs: Micros }>();

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => ({
    linkChanged: (from, to, open) => {
      this.change(from, to, open, moment.nowUs);
    },
  });

  /** Sorted by the time at which the links closed. */
  finish(endUs: Micros): readonly LinkSpan[] {
    for (const span of this.closed.values()) span.toUs = endUs;
    return this.spans;
  }

  private change(from: NodeId, to: NodeId, open: boolean, nowUs: Micros): void {
    const link = `${from}>${to}`;
    const span = this.closed.get(link);
    if (open && span !== undefined) {
      span.toUs = nowUs;
      this.closed.delete(link);
    } else if (!open && span === undefined) {
      const closed = { from, to, fromUs: nowUs, toUs: nowUs };
      this.spans.push(closed);
      this.closed.set(link, closed);
    }
  }
}
