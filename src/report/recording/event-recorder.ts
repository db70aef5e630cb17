/** Records the events of a run as columns: the time, the cause, the node and the kind of each event. */
import { lastUpTo } from '../../base/ints.ts';
import type { Moment, Observer } from '../../kernel/observer.ts';
import type { Occurrence } from '../../kernel/occurrence.ts';
import type { NodeId } from '../../protocol.ts';
import type { EventColumns, EventKind } from './run-view.ts';
import type { Thrown } from './thrown.ts';

const KINDS: { readonly [occurrence in Occurrence]: EventKind } = {
  message: 'message',
  timer: 'timer',
  sync: 'disk',
  resume: 'disk',
  client: 'client',
  request: 'request',
  answer: 'client',
  boot: 'boot',
  fault: 'fault',
  faultEnd: 'fault',
  heal: 'phase',
};

export class EventRecorder {
  private readonly timeUs: number[] = [0];
  private readonly cause: number[] = [0];
  private readonly node: NodeId[] = [0];
  private readonly kind: EventKind[] = ['start'];

  /** The `Watcher` for the run. */
  readonly watch = (moment: Moment): Observer => {
    const about = (node: NodeId): void => {
      this.about(node);
    };
    return {
      began: (occurrence) => {
        this.timeUs.push(moment.nowUs);
        this.cause.push(moment.cause);
        this.node.push(0);
        this.kind.push(KINDS[occurrence]);
      },
      fault: (action, subject) => {
        if ('node' in action) about(action.node === 'subject' ? (subject ?? 0) : action.node);
      },
      booted: about,
      refused: about,
      crashed: (node) => {
        about(node);
        const last = this.kind.length - 1;
        if (this.kind[last] === 'fault' || this.kind[last] === 'disk') this.kind[last] = 'crash';
      },
      stepped: about,
      durable: about,
    };
  };

  columns(thrown: Thrown | null): EventColumns {
    const { timeUs, cause, node, kind } = this;
    if (thrown !== null) node[thrown.event] = thrown.node;
    return { count: kind.length, timeUs, cause, node, kind };
  }

  /** An event belongs to the first node that is reported for it. */
  private about(node: NodeId): void {
    const last = this.node.length - 1;
    if (this.node[last] === 0) this.node[last] = node;
  }
}

/** Returns the last event at or before this time. */
export function eventAt({ timeUs }: EventColumns, atUs: number): number {
  return Math.max(0, lastUpTo(timeUs, atUs));
}
