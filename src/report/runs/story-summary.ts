/** Writes the summary of a long explanation, in the same way as the whole explanation. */
import type { Explanation } from '../../debug/explain/explain.ts';
import type { StoryStep } from '../../debug/explain/explain-result.ts';
import type { SliceStep } from '../../debug/explain/slice.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { enumerated } from '../../system-interface/words.ts';
import { written } from './story.ts';
import { Causes } from './timeline-causes.ts';
import { type Line } from './timeline-lines.ts';

/** `operator` is the client number of the operator, if there is one. Returns undefined if there is no summary. */
export function summaryOf(
  explanation: Explanation,
  narrator: Narrator,
  operator?: number,
): readonly StoryStep[] | undefined {
  const {
    slice: { summary },
    traced,
    violation,
  } = explanation;
  if (summary === undefined) return undefined;
  const steps = written(summary, new Causes(traced), narrator, operator, shortText);
  const delay = delayOf(explanation, steps);
  return steps.map((step) => (step.event === violation.event ? { ...step, text: `${step.text}${delay}` } : step));
}

/** For a turning point, the event that the node handled does not matter, such as the last vote of an election. */
function shortText({ kind }: SliceStep, { text, clauses }: Line): string {
  return kind === 'turningPoint' && clauses.length > 0 ? enumerated(clauses) : text;
}

/**
 * The violation can be caused by a late message, which was sent before an event of the same node that the
 * violation contradicts. Returns when it was sent, or an empty text.
 */
function delayOf(
  { violation: { event: last, involves = [] }, traced }: Explanation,
  steps: readonly StoryStep[],
): string {
  const received = traced.find(({ event }) => event === last);
  const sent = traced.find(({ event }) => event === received?.cause);
  const [first] = received?.happenings ?? [];
  if (sent === undefined || first?.type !== 'stepped' || first.event.type !== 'message') return '';
  const between = steps.find(
    ({ event, subject }) =>
      event > sent.event && event < last && involves.includes(event) && subject === `node ${first.node}`,
  );
  if (between === undefined) return '';
  return `; the message was sent at ${(sent.timeUs / 1000).toFixed(1)} ms, before step ${between.number}`;
}
