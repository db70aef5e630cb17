import { describe, expect, test } from 'vitest';
import { CalmChoices } from '../../src/kernel/calm-choices.ts';
import { scriptedChoices } from '../../src/kernel/named-choices.ts';
import type { Fault } from '../../src/kernel/plan.ts';
import type { Json, WorkloadSettings } from '../../src/kernel/plan-parts.ts';
import { SeededChoices } from '../../src/kernel/seeded-choices.ts';
import { counting, type Played, play, quiet, timeOf } from '../support/puppet.ts';

/** One client of two nodes that answer everything. Journeys take 10 us, and attempts time out after 5 ms. */
function serve(
  workload: Partial<WorkloadSettings>,
  table: { readonly [name: string]: Json } = {},
  faults: readonly Fault[] = [],
): Played {
  return play(
    {
      step: (_node, event) =>
        event.type === 'request'
          ? [{ type: 'reply', request: event.request, answer: { type: 'ok', result: null } }]
          : [],
    },
    { workload: { ...quiet.workload, clients: 1, ...workload }, faults, phases: { chaosUs: 20_000, calmUs: 0 } },
    { workload: { client: counting, probes: [] }, choices: scriptedChoices(table, new CalmChoices([1, 2])) },
  );
}

describe('between a client and the nodes', () => {
  test('a request can get lost: no node sees it', () => {
    const played = serve({}, { 'client/1/request/1/lost': true });
    expect(played.find('stepped', 'request #1 ')).toEqual([]);
    expect(played.find('attempted 1/1 ').map(timeOf)).toEqual([1000, 6000]);
  });

  test('an answer can get lost: the client does not know what it has done', () => {
    const played = serve({ retryUnknown: false }, { 'client/1/answer/1/lost': true });
    expect(played.find('replied', '#1 ')).toHaveLength(1);
    expect(played.find('returned 1/1 ')).toEqual(['6000 returned 1/1 {"type":"unknown"}']);
  });

  test('a request can arrive twice: the client takes the first answer', () => {
    const played = serve({}, { 'client/1/request/1/duplicated': true });
    expect(played.find('stepped', 'request').slice(0, 2).map(timeOf)).toEqual([1010, 1020]);
    expect(played.find('returned 1/1 ')).toEqual([expect.stringContaining('1020 returned 1/1 {"type":"ok"')]);
  });

  test('a duplicate can arrive after the next operation of its client', () => {
    const played = serve({}, { 'client/1/request/1/duplicated': true, 'client/1/request/1/duplicateDelay': 1500 });
    expect(played.find('stepped', 'request #2 ').map(timeOf)).toEqual([2510]);
    expect(timeOf(played.find('returned 1/2 ')[0])).toBeLessThan(2510);
  });

  test('losses and duplicates are as frequent as the plan says', () => {
    const count = (workload: Partial<WorkloadSettings>): readonly number[] => {
      const played = play(
        {},
        { workload: { ...quiet.workload, clients: 20, timeoutUs: 500, attempts: 1, ...workload } },
        { choices: new SeededChoices('odds') },
      );
      return [played.find('attempted').length, played.find('stepped', 'request').length];
    };
    const [sent = 0, arrived = 0] = count({ lossPpm: 250_000 });
    expect(arrived / sent).toBeCloseTo(0.75, 1);
    const [once = 0, twice = 0] = count({ duplicatePpm: 500_000 });
    expect(twice / once).toBeCloseTo(1.5, 1);
  });

  test('a cut stands if the client is next to a node on the other side', () => {
    const cut: Fault = { at: 500, type: 'partition', groups: [[1], [2]], forUs: 8000 };
    // Client 1 is next to node 2, and begins there.
    const redirected = { attemptsPerNode: 1, timeoutUs: 1000, attempts: 9 };
    expect(serve(redirected, {}, [cut]).find('stepped 1', 'request')).toEqual([]);
    const silent = (workload: Partial<WorkloadSettings>): Played =>
      play(
        {
          step: (node, event) =>
            node === 1 && event.type === 'request'
              ? [{ type: 'reply', request: event.request, answer: { type: 'ok', result: null } }]
              : [],
        },
        { workload: { ...quiet.workload, clients: 1, ...redirected, ...workload }, faults: [cut] },
      );
    expect(timeOf(silent({}).find('returned 1/1 ')[0])).toBe(2020);
    expect(timeOf(silent({ nearNode: true }).find('returned 1/1 ')[0])).toBeGreaterThan(8500);
  });

  test('every other client can stay with a node that does not answer', () => {
    const played = play(
      {},
      { workload: { ...quiet.workload, clients: 2, timeoutUs: 1000, attempts: 6, attemptsPerNode: 3 } },
    );
    const nodes = (operation: string): string =>
      played
        .find(`attempted ${operation} `)
        .map((line) => line.slice(-1))
        .join('');
    expect(nodes('1/1')).toBe('212121');
    expect(nodes('2/1')).toBe('111222');
  });
});
