// The sentences of a summary: turning points are short, and a late message is called late.

import { expect, test } from 'vitest';
import type { Explanation } from '../../../src/debug/explain/explain.ts';
import type { SliceStep } from '../../../src/debug/explain/slice.ts';
import type { Change, Happening, TracedEvent } from '../../../src/kernel/trace.ts';
import { summaryOf } from '../../../src/report/runs/story-summary.ts';
import type { Narrator } from '../../../src/system-interface/system.ts';

const narrator: Narrator = {
  message: () => 'a message',
  event: (event) => (event.type === 'message' ? `receives a message from node ${event.from}` : 'wakes up'),
  effect: () => null,
  changes: () => ({ tell: () => [] }),
  command: () => 'a command',
  record: () => 'a record',
  state: () => [],
};

function hears(event: number, cause: number, node: number, text: string): TracedEvent {
  const changes: readonly Change[] = [{ text, sets: [] }];
  const message = { type: 'any' };
  const happening: Happening = {
    type: 'stepped',
    node,
    event: { type: 'message', nowUs: 0, wallUs: 0, from: 3, message },
    changes,
  };
  return { event, cause, timeUs: 1000 * event, happenings: [happening] };
}

function texts(
  traced: readonly TracedEvent[],
  kinds: readonly SliceStep['kind'][],
  involves: readonly number[],
): readonly string[] | undefined {
  const summary = kinds.map((kind, i): SliceStep => {
    const step = traced[i + 1];
    if (step === undefined) throw new Error('no such event');
    return { traced: step, because: [], kind };
  });
  const explanation: Explanation = {
    violation: {
      checker: 'a-checker',
      class: 'outcome',
      clause: 'any',
      signature: 'any',
      message: 'It fell.',
      source: 'a test',
      node: 1,
      event: traced.at(-1)?.event ?? 0,
      timeUs: 0,
      involves,
    },
    slice: { steps: [], summary, omitted: 0 },
    traced,
    events: 10,
    forgotten: 0,
    states: [],
  };
  return summaryOf(explanation, narrator)?.map(({ text }) => text);
}

const sent = hears(1, 0, 3, 'replies');

test('a turning point is told without the message that completed it', () => {
  expect(texts([sent, hears(2, 1, 1, 'leads'), hears(3, 2, 1, 'commits')], ['turningPoint', 'violation'], [])).toEqual([
    'leads',
    'receives a message from node 3 and commits',
  ]);
});

test('a message that was sent before a step that the violation contradicts is called late', () => {
  const answer = 'receives a message from node 3 and answers';
  const events = (node: number): readonly TracedEvent[] => [
    sent,
    hears(2, 0, node, 'is asked'),
    hears(3, 1, 1, 'answers'),
  ];
  expect(texts(events(1), ['violation', 'violation'], [2])?.[1]).toBe(
    `${answer}; the message was sent at 1.0 ms, before step 1`,
  );
  expect(texts(events(2), ['violation', 'violation'], [2])?.[1]).toBe(answer);
  expect(texts(events(1), ['ordinary', 'violation'], [])?.[1]).toBe(answer);
});
