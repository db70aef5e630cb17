/**
 * Describes the events of a recorded run in the sentences of its timeline. The sentences are created on
 * demand.
 */
import { addTo } from '../../base/maps.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { Causes } from '../runs/timeline-causes.ts';
import { describeEvent } from '../runs/timeline-lines.ts';
import type { Thrown } from './thrown.ts';

/**
 * Returns a function that describes an event. Its sentences include everything that happens between this
 * event and the next. `events` contains all events of the run that have a visible effect. `operator` is the
 * client number of the operator, if there is one.
 */
export function recordedWords(
  events: readonly TracedEvent[],
  narrator: Narrator,
  operator: number | undefined,
  thrown: Thrown | null,
): (event: number) => readonly string[] {
  const causes = new Causes(events);
  const byEvent = new Map<number, TracedEvent[]>();
  for (const traced of events) addTo(byEvent, traced.event, traced);
  return (event) => {
    const lines = (byEvent.get(event) ?? []).flatMap((traced) => describeEvent(traced, causes, narrator, operator));
    const sentences = lines.flatMap((line) => line.sentences);
    return event === thrown?.event
      ? [...sentences, `node ${thrown.node} throws an error, which ends the run`]
      : sentences;
  };
}
