import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { Facts } from '../../src/facts/facts.ts';
import { loopingTeller, tellerOf } from '../../src/facts/tellers.ts';
import { History } from '../support/history.ts';

const ignore = () => {};

class Healed {
  calls = 0;
  onHeal() {
    this.calls++;
  }
}

class Retried {
  calls = 0;
  onRetried() {
    this.calls++;
  }
}

describe.each([
  ['generated code', tellerOf],
  ['loops', loopingTeller],
])('a teller with %s', (_kind, create) => {
  test('passes five values to each listener, in their order, and then to the next teller', () => {
    const log: unknown[] = [];
    const node = new History([]).node(1);
    const teller = create(
      [{ onProgress: (...values) => log.push(values) }, {}, { onProgress: (_, b) => log.push(b) }],
      ignore,
    );
    teller.next = Object.assign(new Facts(), {
      onProgress: (...values: readonly unknown[]) => log.push(values.at(-1)),
    });
    teller.onProgress(node, 2, 3, 4, 5);
    expect(log).toEqual([[node, 2, 3, 4, 5], 2, 5]);
  });

  test('reports a listener that throws, and continues with the next', () => {
    const log: unknown[] = [];
    const broken = {
      onHeal() {
        throw new Error('broken');
      },
    };
    create([{}, broken, { onHeal: () => log.push('next') }], (place, error) =>
      log.push([place, String(error)]),
    ).onHeal();
    expect(log).toEqual([[1, 'Error: broken'], 'next']);
  });

  test('skips a listener from the moment at which it is dropped', () => {
    const [dropped, kept] = [new Healed(), new Healed()];
    const teller = create([{ onHeal: () => teller.drop(1) }, dropped, kept], ignore);
    teller.onHeal();
    expect([dropped.calls, kept.calls]).toEqual([0, 1]);
  });

  test('serves other listeners than earlier tellers had: more, fewer, and of other classes', () => {
    for (const classes of [[Healed], [Healed, Retried], [Retried, Healed], [Retried], [Healed]]) {
      const listeners = classes.map((Listener) => new Listener());
      const teller = create(listeners, (_place, error) => {
        throw error;
      });
      teller.onHeal();
      teller.onRetried();
      expect(listeners.map(({ calls }) => calls)).toEqual(classes.map(() => 1));
    }
  });

  test('tells plain objects apart by their functions', () => {
    const log: string[] = [];
    create([{ onHeal: () => log.push('healed') }], ignore).onHeal();
    create([{ onRetried: () => log.push('retried') }], ignore).onRetried();
    expect(log).toEqual(['healed', 'retried']);
  });
});

test('tellers with the same kinds of listeners share their generated code', () => {
  const [one, other] = [1, 2].map(() => tellerOf([new Healed(), { onRetried: () => {} }], ignore));
  expect(one?.constructor).toBe(other?.constructor);
});

test('where generated code is forbidden, a run has the same outcome', () => {
  const replay = (...flags: readonly string[]) => {
    const args = [...flags, 'dist/cli/main.js', 'replay', '--seed', '3', '--json'];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return { status, stdout };
  };
  const usual = replay();
  expect(usual.stdout).toContain('"digest"');
  expect(replay('--disallow-code-generation-from-strings')).toEqual(usual);
});
