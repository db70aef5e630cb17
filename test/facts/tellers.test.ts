import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { type Listener, looping, type MakeTeller, type OnThrow, tellerMakerOf } from '../../src/facts/tellers.ts';

type Tell = (...values: readonly unknown[]) => void;

describe.each<[string, (places: number) => MakeTeller]>([
  ['generated code', (places) => tellerMakerOf('onLink', places)],
  ['a loop', () => looping('onLink')],
])('a teller with %s', (_kind, makerOf) => {
  function tellerOf(listeners: readonly (Listener | undefined)[], onThrow: OnThrow = () => {}): Tell {
    return makerOf(listeners.length)(listeners, onThrow) as Tell;
  }

  test('passes five values to each listener, in their order, and skips those that were removed', () => {
    const log: unknown[] = [];
    tellerOf([{ onLink: (...values) => log.push(values) }, undefined, { onLink: (first) => log.push(first) }])(1, 2, 3, 4, 5);
    expect(log).toEqual([[1, 2, 3, 4, 5], 1]);
  });

  test('calls the function as a method of its listener', () => {
    const listener = { calls: 0, onLink() { this.calls++; } };
    tellerOf([listener])();
    expect(listener.calls).toBe(1);
  });

  test('reports a listener that throws, and continues with the next', () => {
    const log: unknown[] = [];
    const broken = { onLink() { throw new Error('broken'); } };
    tellerOf([undefined, broken, { onLink: () => log.push('next') }], (listener, error) => log.push([listener, String(error)]))();
    expect(log).toEqual([[broken, 'Error: broken'], 'next']);
  });

  test('is not affected by later changes of the list', () => {
    const log: unknown[] = [];
    const listeners: (Listener | undefined)[] = [{ onLink: () => log.push('first') }];
    const tell = tellerOf(listeners);
    listeners.splice(0, 1, undefined, { onLink: () => log.push('added') });
    tell();
    expect(log).toEqual(['first']);
  });

  test('serves more listeners than earlier runs had, and fewer', () => {
    for (const count of [1, 30, 2]) {
      let calls = 0;
      tellerOf(Array.from({ length: count }, () => ({ onLink: () => calls++ })))();
      expect(calls).toBe(count);
    }
  });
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
