/**
 * Finds partitions, cut links and clogged links, with the time at which they end. Each ends after its duration,
 * or at the next heal if that comes earlier. Without a duration, it lasts until the next heal.
 */
import { typeOf } from '../../kernel/faults/fault-types.ts';
import type { Target } from '../../kernel/plan-parts.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import type { Micros, NodeId } from '../../protocol.ts';
import { describeFault } from '../runs/fault-words.ts';
import type { CutSpan } from './run-view.ts';

/** Returns the spans of a run that ended at `endUs`, sorted by their start. `all` are the nodes of its plan. */
export function cutSpans(events: readonly TracedEvent[], all: readonly NodeId[], endUs: Micros): readonly CutSpan[] {
  const spans: (CutSpan & { toUs: Micros })[] = [];
  const heal = (nowUs: Micros): void => {
    for (const span of spans) span.toUs = Math.min(span.toUs, nowUs);
  };
  for (const { timeUs, happenings } of events) {
    for (const happening of happenings) {
      if (happening.type === 'phase' && happening.name === 'heal') heal(timeUs);
      if (happening.type !== 'fault') continue;
      const { action, subject } = happening;
      if (action.type === 'heal') heal(timeUs);
      const nodeOf = (target: Target): NodeId => (target === 'subject' ? (subject ?? 0) : target);
      const nodes = typeOf(action).separates?.(action, nodeOf, all) ?? [];
      if (nodes.length === 0) continue;
      const toUs = timeUs + ('forUs' in action ? action.forUs : Infinity);
      spans.push({
        fromUs: timeUs,
        toUs,
        nodes,
        text: describeFault(action, { subject, nodes: all, command: String }),
      });
    }
  }
  heal(endUs);
  return spans;
}
