/** Reads the values of Jepsen's kafka histories: lists of steps such as `[:send key value]` and `[:poll]`. */
import { type Data, dataText, entriesOf, isList, isMap, keyText, wordOf } from '../formats/data.ts';
import { type HistoryProblem, historyProblem, type Readable } from '../formats/history-problem.ts';
import type { RecordedOperation } from '../formats/recording.ts';
import { identity } from './workload.ts';

export interface Message {
  /** Null if it is unknown. */
  readonly offset: number | null;
  readonly value: string;
}

/** The messages that one step sent to the log of a key, or polled from it. */
export interface KafkaStep {
  readonly type: 'send' | 'poll';
  readonly key: string;
  readonly messages: readonly Message[];
}

const SENT =
  'a send must have a value such as [["send", "key", "message"]], and return [["send", "key", [offset, "message"]]]';
const POLLED = 'a poll must return a value such as [["poll", {"key": [[offset, "message"]]}]]';

/** Without an answer, only what was sent is known. */
export function kafkaSteps(operation: RecordedOperation): Readable<{ readonly steps: readonly KafkaStep[] }> {
  const { name, asked, returned, call, answer } = operation;
  const isAnswered = operation.result === 'ok';
  if ((name !== 'send' && name !== 'poll') || (name === 'poll' && !isAnswered)) return { ok: true, steps: [] };
  const value = isAnswered ? returned : asked;
  const steps = isList(value) ? value.map((step) => stepsOf(step, name, isAnswered)) : [null];
  const known = steps.filter((step) => step !== null);
  if (known.length === steps.length) return { ok: true, steps: known.flat() };
  return { ok: false, problem: problemWith(value, name, (isAnswered ? answer : call)?.line ?? 0) };
}

function problemWith(value: Data | undefined, name: 'send' | 'poll', line: number): HistoryProblem {
  return historyProblem(line, name === 'send' ? SENT : POLLED, dataText(value ?? null));
}

function stepsOf(step: Data, name: 'send' | 'poll', isAnswered: boolean): readonly KafkaStep[] | null {
  if (!isList(step) || wordOf(step[0]) !== name) return null;
  const [, subject, sent] = step;
  if (name === 'poll') return polledSteps(subject);
  if (subject === undefined || sent === undefined) return null;
  const message = isAnswered ? messageOf(sent) : { offset: null, value: identity(sent) };
  return message === null ? null : [{ type: 'send', key: keyText(subject), messages: [message] }];
}

function polledSteps(logs: Data | undefined): readonly KafkaStep[] | null {
  if (logs === undefined || logs === null) return [];
  if (!isMap(logs)) return null;
  const steps: KafkaStep[] = [];
  for (const [key, items] of entriesOf(logs)) {
    const messages = isList(items) ? items.map(messageOf) : [null];
    const known = messages.filter((message) => message !== null);
    if (known.length < messages.length) return null;
    steps.push({ type: 'poll', key: keyText(key), messages: known });
  }
  return steps;
}

function messageOf(data: Data): Message | null {
  if (!isList(data) || data.length !== 2) return null;
  const [offset = null, value] = data;
  const isKnown = typeof offset === 'number' && Number.isSafeInteger(offset);
  return isKnown || offset === null ? { offset, value: identity(value) } : null;
}
