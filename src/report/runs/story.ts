/**
 * Writes an explanation as numbered steps. Each step is a sentence of the timeline with the numbers of the
 * steps that caused it.
 */
import { at } from '../../base/assert.ts';
import type { Explanation } from '../../debug/explain/explain.ts';
import type { StoryStep } from '../../debug/explain/explain-result.ts';
import type { SliceStep } from '../../debug/explain/slice.ts';
import type { TracedEvent } from '../../kernel/trace.ts';
import type { Narrator } from '../../system-interface/system.ts';
import { Causes } from './timeline-causes.ts';
import { type Line, describeEvent } from './timeline-lines.ts';

/**
 * Returns a predicate that decides whether the timeline has something important to say about an event. Disk
 * events that change no state are not important.
 */
export function hasNews(narrator: Narrator): (events: readonly TracedEvent[]) => (traced: TracedEvent) => boolean {
  return (events) => {
    const causes = new Causes(events);
    return (traced) => {
      const [first] = traced.happenings;
      if (first?.type === 'durable') return false;
      if (first?.type === 'stepped' && first.event.type === 'resumed' && first.changes.length === 0) return false;
      return describeEvent(traced, causes, narrator).some(({ weight }) => weight === 'news');
    };
  };
}

/** `operator` is the client number of the operator, if there is one. */
export function storyOf({ slice, traced }: Explanation, narrator: Narrator, operator?: number): readonly StoryStep[] {
  return written(slice.steps, new Causes(traced), narrator, operator);
}

/** Writes the steps of a slice. `textOf` can shorten the sentence of a step. */
export function written(
  slice: readonly SliceStep[],
  causes: Causes,
  narrator: Narrator,
  operator: number | undefined,
  textOf = (_step: SliceStep, { text }: Line): string => text,
): readonly StoryStep[] {
  const steps: StoryStep[] = [];
  /**
   * For each position in the slice, the numbers of its steps. A position without a sentence is replaced by
   * its own causes.
   */
  const numbers: (readonly number[])[] = [];
  for (const step of slice) {
    const { traced: each, because } = step;
    const reasons = [...new Set(because.flatMap((position) => at(numbers, position)))].sort((a, b) => a - b);
    const [line] = describeEvent(each, causes, narrator, operator);
    if (line === undefined || line.text === '') {
      numbers.push(reasons);
      continue;
    }
    const { timeUs, subject } = line;
    const number = steps.length + 1;
    steps.push({
      number,
      event: each.event,
      virtualMs: timeUs / 1000,
      subject,
      text: textOf(step, line),
      because: reasons,
    });
    numbers.push([number]);
  }
  return steps;
}
