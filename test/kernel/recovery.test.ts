import { describe, expect, test } from 'vitest';
import type { Observer } from '../../src/kernel/observer.ts';
import type { Json } from '../../src/kernel/plan-parts.ts';
import type { Workload } from '../../src/kernel/workload.ts';
import { counting, fixed, type Played, play, type PuppetEvent, quiet, timeOf } from '../support/puppet.ts';

const HEAL_US = 10_000;
const CALM_US = 1_000_000;

/** A run with one client and an operator, which is healed after 10 ms. The nodes answer everything. */
function heal(
  observer: Observer = {},
  more: Partial<Workload> = {},
  isAnswered = (_event: PuppetEvent): boolean => true,
): Played {
  const workload: Workload = { client: counting, operator: () => counting(2), probes: ['look', 'touch'], ...more };
  return play(
    {
      step: (_node, event) =>
        event.type === 'request' && isAnswered(event)
          ? [{ type: 'reply', request: event.request, answer: { type: 'ok', result: null } }]
          : [],
    },
    {
      workload: { ...quiet.workload, clients: 1, operator: { pace: fixed(3000) } },
      phases: { chaosUs: HEAL_US, calmUs: CALM_US },
    },
    { workload, observers: () => [observer] },
  );
}

/** What clients sent after the heal. */
function sent(played: Played): readonly string[] {
  return played
    .find('invoked')
    .filter((line) => timeOf(line) >= HEAL_US)
    .map((line) => line.split(' ').slice(1).join(' '));
}

describe('after the heal', () => {
  test('the probes come first, then what the operator still has to do, then reads from each node', () => {
    let closing = 0;
    const played = heal(
      {},
      {
        operator: () => ({ ...counting(2), closing: () => (++closing < 3 ? `close ${closing}` : null) }),
        reads: (isLast): readonly Json[] => (isLast ? ['last a', 'last b'] : []),
      },
    );
    expect(sent(played)).toEqual([
      'invoked 0/1 "look"',
      'invoked 0/2 "touch"',
      'invoked 2/4 "close 1"',
      'invoked 2/5 "close 2"',
      'invoked 0/3 "last a"',
      'invoked 0/4 "last b"',
      'invoked 0/5 "last a"',
      'invoked 0/6 "last b"',
    ]);
    expect(
      played
        .find('attempted 0/')
        .slice(-4)
        .map((line) => line.slice(-1)),
    ).toEqual(['1', '1', '2', '2']);
    expect(played.lines.at(-1)).toContain('ended true');
  });

  test('nobody sends anything until every observer agrees, or for a quarter of the time', () => {
    for (const [quietUntilUs, firstUs] of [
      [50_000, 50_000],
      [Infinity, HEAL_US + CALM_US / 4],
    ] as const) {
      const played = play(
        {
          step: (_node, event) =>
            event.type === 'request'
              ? [{ type: 'reply', request: event.request, answer: { type: 'ok', result: null } }]
              : [],
        },
        { workload: { ...quiet.workload, clients: 1 }, phases: { chaosUs: HEAL_US, calmUs: CALM_US } },
        {
          workload: { client: counting, probes: ['look'] },
          observers: (moment) => [{ mayProbe: () => moment.nowUs >= quietUntilUs }],
        },
      );
      const attempts = played
        .find('attempted')
        .map(timeOf)
        .filter((us) => us >= HEAL_US);
      expect(Math.min(...attempts)).toBeGreaterThanOrEqual(firstUs);
      expect(Math.min(...attempts)).toBeLessThan(firstUs + 1000);
    }
  });

  test('an operation that was under way continues after the rest', () => {
    const silentUntilHeal = (event: PuppetEvent): boolean => event.nowUs > HEAL_US;
    const played = heal({}, {}, silentUntilHeal);
    expect(played.find('returned 1/1 ')).toEqual([expect.stringContaining('"ok"')]);
    expect(timeOf(played.find('returned 1/1 ')[0])).toBeGreaterThan(HEAL_US);
  });

  test('only nodes that all observers count as members are read from', () => {
    const played = heal({ members: () => [2, 7] }, { reads: () => ['all'] });
    expect(
      played
        .find('attempted 0/')
        .slice(2)
        .map((line) => line.slice(-1)),
    ).toEqual(['2']);
  });
});

test('clients also read from each node when the last closed link opens', () => {
  const played = play(
    {},
    {
      workload: { ...quiet.workload, clients: 1 },
      faults: [{ at: 2000, type: 'partition', groups: [[1], [2]], forUs: 3000 }],
    },
    { workload: { client: counting, probes: [], reads: (isLast) => (isLast ? [] : ['compare']) } },
  );
  expect(played.find('invoked 0/')).toEqual(['5000 invoked 0/1 "compare"', '5000 invoked 0/2 "compare"']);
  // A single attempt each, so that nothing keeps them.
  expect(played.find('attempted 0/')).toHaveLength(2);
});
