/** Finds and describes the direct cause of each event of a timeline. */
import { unreachable } from '../../base/assert.ts';
import type { Happening, TracedEvent } from '../../kernel/trace.ts';
import type { NodeEvent } from '../../protocol.ts';

/** Finds the events of a trace that caused others. */
export class Causes {
  private readonly events = new Map<number, TracedEvent>();
  /** Events that caused another one. */
  private readonly causes = new Set<number>();

  constructor(events: readonly TracedEvent[]) {
    for (const traced of events) {
      if (!this.events.has(traced.event)) this.events.set(traced.event, traced);
      this.causes.add(traced.cause);
    }
  }

  has(event: number): boolean {
    return this.causes.has(event);
  }

  happenings(event: number): readonly Happening[] {
    return this.events.get(event)?.happenings ?? [];
  }

  /** If an event only completed a sync, returns the event that had requested the write. */
  behind(cause: number): number {
    const traced = this.events.get(cause);
    if (traced === undefined || traced.cause === 0) return cause;
    return traced.happenings.every(({ type }) => type === 'durable') ? this.behind(traced.cause) : cause;
  }
}

/** Returns the name of a client for the timeline. */
export type NameOf = (client: number) => string;

/** Returns the cause of an event in a few words, such as "sent at #12". */
export function describeCause({ cause, happenings }: TracedEvent, causes: Causes, nameOf: NameOf): string | null {
  const [first] = happenings;
  if (cause === 0 || first === undefined) return null;
  const { type } = first;
  if (type === 'stepped') return describeStepCause(first.event, cause, causes, nameOf);
  if (type === 'durable' || type === 'diskFailed') return `written at #${causes.behind(cause)}`;
  if (type === 'booted' || type === 'refused') {
    return causes.happenings(cause).some(({ type: before }) => before === 'crashed')
      ? `down since #${cause}`
      : 'restarted';
  }
  if (type === 'fault') return `triggered at #${cause}`;
  return type === 'attempted' || type === 'returned' ? `answered at #${cause}` : null;
}

function describeStepCause(event: NodeEvent, cause: number, causes: Causes, nameOf: NameOf): string | null {
  const origin = causes.happenings(cause);
  switch (event.type) {
    case 'message':
      return `sent at #${cause}`;
    case 'resumed':
      return `on disk since #${cause}`;
    // The queue keeps an entry of a timer that was set again, so the recorded cause may be too old. It is
    // reliable only if a fault fired the timer.
    case 'timer':
      return origin.some(({ type }) => type === 'fault') ? 'caused by a fault' : null;
    case 'request': {
      const asked = origin.find((happening) => happening.type === 'attempted');
      return asked === undefined ? null : `sent at #${cause} by ${nameOf(asked.client)}`;
    }
    default:
      return unreachable(event);
  }
}
