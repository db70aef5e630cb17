/**
 * Writes a history in Whitewater's own format, which has one JSON object on each line. The lines are in the
 * order of events.
 */
import { at, unreachable } from '../../base/assert.ts';
import type { History, Mention } from '../judge/history.ts';
import type { Answer, Call, ModelName, Value } from '../judge/models.ts';

interface Line {
  readonly process: number;
  readonly type: 'invoke' | 'ok' | 'info';
  readonly operation: Call['type'];
  readonly key?: string;
  readonly value?: Value | readonly [expected: Value, value: Value];
  readonly time?: number;
}

export function historyLines({ operations, events }: History<Call, Answer>, model: ModelName): string {
  const lines: Line[] = [];
  const open = new Map<number, Call>();
  for (const event of events) {
    const { process, input, output, isOpen, call, answer } = at(operations, event < 0 ? ~event : event);
    if (event < 0) {
      const value = input.type === 'read' || input.type === 'cas' ? { value: output } : {};
      lines.push({ ...lineOf(process, 'ok', input, model), ...value, ...timeOf(answer) });
      continue;
    }
    // A process can continue after an open call only if it has learned that the result is unknown.
    const given = open.get(process);
    if (given !== undefined) lines.push(lineOf(process, 'info', given, model));
    if (isOpen) open.set(process, input);
    else open.delete(process);
    lines.push({ ...lineOf(process, 'invoke', input, model), ...saidBy(input), ...timeOf(call) });
  }
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

function lineOf(process: number, type: Line['type'], call: Call, model: ModelName): Line {
  return { process, type, operation: call.type, ...(model === 'kv' ? { key: call.key } : {}) };
}

function saidBy(call: Call): Pick<Line, 'value'> {
  switch (call.type) {
    case 'read':
    case 'delete':
      return {};
    case 'write':
    case 'append':
      return { value: call.value };
    case 'cas':
      return { value: [call.expected, call.value] };
    default:
      return unreachable(call);
  }
}

function timeOf(mention: Mention | null): Pick<Line, 'time'> {
  return mention === null || mention.time === null ? {} : { time: mention.time };
}
