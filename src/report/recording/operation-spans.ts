/** Pairs the operations of clients with their answers. */
import type { TracedEvent } from '../../kernel/trace.ts';
import type { Answer, Micros } from '../../protocol.ts';
import type { Narrator } from '../../system-interface/system.ts';
import type { OperationSpan } from './run-view.ts';

/**
 * Returns the operations of a run, sorted by the time of the request. An operation without an answer ends at
 * `endUs`.
 */
export function operationSpans(
  events: readonly TracedEvent[],
  narrator: Narrator,
  endUs: Micros,
): readonly OperationSpan[] {
  /** By client and operation number. */
  const spans = new Map<string, OperationSpan>();
  for (const { event, timeUs, happenings } of events) {
    for (const happening of happenings) {
      if (happening.type === 'invoked') {
        const { client, operation } = happening;
        spans.set(`${client}/${operation}`, {
          client,
          operation,
          command: narrator.command(happening.command),
          invokedAt: event,
          fromUs: timeUs,
          returnedAt: null,
          toUs: endUs,
          answer: null,
          outcome: 'open',
        });
      } else if (happening.type === 'returned') {
        const name = `${happening.client}/${happening.operation}`;
        const span = spans.get(name);
        const end = { returnedAt: event, toUs: timeUs, ...described(happening.answer, narrator) };
        if (span !== undefined) spans.set(name, { ...span, ...end });
      }
    }
  }
  return [...spans.values()];
}

function described(answer: Answer, narrator: Narrator): Pick<OperationSpan, 'answer' | 'outcome'> {
  switch (answer.type) {
    case 'ok':
      return { answer: narrator.result?.(answer.result) ?? JSON.stringify(answer.result), outcome: 'ok' };
    case 'fail':
      return { answer: answer.reason.replaceAll('-', ' '), outcome: 'fail' };
    case 'redirect':
      return { answer: null, outcome: 'fail' };
    case 'unknown':
      return { answer: null, outcome: 'unknown' };
  }
}
