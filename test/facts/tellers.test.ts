import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { type Hear, looping, type MakeTeller, tellerMakerOf } from '../../src/facts/tellers.ts';

type Tell = (...values: readonly unknown[]) => void;

describe.each<[string, (places: number) => MakeTeller]>([
  ['generated code', (places) => tellerMakerOf('onLink', places)],
  ['a loop', () => looping],
])('a teller with %s', (_kind, makerOf) => {
  function told(listeners: (log: unknown[]) => readonly (Hear | undefined)[]): readonly unknown[] {
    const log: unknown[] = [];
    const all = listeners(log);
    (makerOf(all.length)(all, (place, error) => log.push([place, String(error)])) as Tell)(1, 2, 3, 4, 5);
    return log;
  }

  test('passes five values to each listener, in their order, and skips those that were removed', () => {
    expect(told((log) => [(...values) => log.push(values), undefined, (first) => log.push(first)]))
      .toEqual([[1, 2, 3, 4, 5], 1]);
  });

  test('reports the place of a listener that throws, and continues with the next', () => {
    expect(told((log) => [undefined, () => { throw new Error('broken'); }, () => log.push('next')]))
      .toEqual([[1, 'Error: broken'], 'next']);
  });

  test('serves more listeners than earlier runs had, and fewer', () => {
    for (const count of [1, 30, 2]) {
      expect(told((log) => Array.from({ length: count }, () => () => log.push('heard')))).toHaveLength(count);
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
