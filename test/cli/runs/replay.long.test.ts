// `replay`: runs to the end, histories of clients, and code that is not deterministic.

import { readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { failingSeed } from '../../support/failing-cases.ts';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { raftSeed } from '../../support/recorded.ts';
import { savedText as text } from '../../support/saved-case.ts';
import { folder, printed, whitewater } from '../program.ts';

function saved(): string {
  const file = join(folder(), 'case.json');
  writeFileSync(file, text);
  return file;
}

describe('replay', () => {
  test('--stop-at end goes on to the end', async () => {
    const [short, long] = await Promise.all([
      whitewater('replay', saved(), '--json'),
      whitewater('replay', saved(), '--json', '--stop-at', 'end'),
    ]);
    expect(long.replay.events).toBeGreaterThan(short.replay.events);
    expect(long.replay.violation).toEqual(short.replay.violation);
  });

  test('--seed runs what a campaign runs for that seed', async () => {
    const [seed, campaign] = await Promise.all([
      whitewater('replay', '--seed', '4', '--json', '--verify'),
      whitewater('campaign', '--from', '4', '--seeds', '1', '--json'),
    ]);
    expect(seed.code).toBe(0);
    expect(seed.replay).toMatchObject({
      verdict: 'passed',
      deterministic: true,
      firstDifference: null,
      events: campaign.campaign.events,
    });
  });

  test('--history writes what the clients saw, and check-history judges it as the run was judged', async () => {
    const file = join(folder(), 'new', 'seen.jsonl');
    const seed = String(
      Array.from({ length: 100 }, (_, i) => i).find((each) =>
        JSON.stringify(raftSeed('reads', each).plan.workload.mix).includes('stale'),
      ),
    );
    const { code, stdout } = await whitewater('replay', '--profile', 'reads', '--seed', seed, '--history', file);
    expect(code).toBe(0);
    const told = joinedPattern(
      /The history of the clients is in \S+seen\.jsonl: (\d+) operations /,
      /\(without (\d+) stale reads, which need not be linearizable\)\./,
    ).exec(words(stdout));
    const [operations, staleReads] = [Number(told?.[1]), Number(told?.[2])];
    expect(operations).toBeGreaterThan(10);
    expect(staleReads).toBeGreaterThan(0);
    const judge = /To check that history: (.*)/.exec(stdout)?.[1] ?? '';
    expect(await printed(judge, '--json')).toMatchObject({ code: 0, histories: [{ verdict: 'ok', operations }] });
    const again = await whitewater(
      'replay',
      '--profile',
      'reads',
      '--seed',
      seed,
      '--json',
      '--history',
      file,
      '--trace',
    );
    expect(again.replay.history).toEqual({ file, operations, staleReads });
    expect(readdirSync(dirname(file))).toEqual(['seen.jsonl']);
  });

  test('--history of a run whose clients saw a violation is judged so', async () => {
    const file = join(folder(), 'seen.jsonl');
    const seed = String(failingSeed({ mutant: 'cas-if-absent', checker: 'linearizability', stopAt: 'end' }));
    const { replay } = await whitewater(
      'replay',
      '--break',
      'cas-if-absent',
      '--seed',
      seed,
      '--stop-at',
      'end',
      '--history',
      file,
      '--json',
    );
    expect(replay.violations.map(({ checker }) => checker)).toContain('linearizability');
    expect(await whitewater('check-history', file, '--model', 'kv', '--json')).toMatchObject({
      code: 1,
      histories: [{ verdict: 'violation' }],
    });
  });

  test('--history exits with 4 if no file can be written, and with 2 if its file is the case', async () => {
    const path = folder();
    expect(await whitewater('replay', '--seed', '1', '--history', path)).toMatchObject({ code: 4, stdout: '' });
    expect((await whitewater('replay', '--seed', '1', '--history', '/proc/none/h')).stderr).toMatch(
      /\/proc\/none\/h: cannot write the history .*--history/,
    );
    const file = saved();
    const over = await whitewater('replay', file, '--history', file);
    expect(over).toMatchObject({ code: 2, stdout: '' });
    expect(over.stderr).toContain('this is the file of the case');
    expect((await whitewater('replay', file)).code).toBe(1);
  });

  test('names the first event that differs in code that is not deterministic: exit 3', async () => {
    const { code, replay } = await whitewater(
      'replay',
      '--seed',
      '3',
      '--system',
      'test/cli/systems/leaky.js',
      '--verify',
      '--json',
    );
    expect(code).toBe(3);
    expect(replay).toMatchObject({ deterministic: false });
    expect(replay.firstDifference?.event).toBeGreaterThan(0);
    expect(replay.firstDifference?.first).not.toBe(replay.firstDifference?.second);
    const told = await whitewater('replay', '--seed', '3', '--system', 'test/cli/systems/leaky.js', '--verify');
    expect(told.stdout).toMatch(/NOT DETERMINISTIC[^]*The first event that differs is [\d,]+, at [\d.]+ s:/);
  });
});

/** Wherever the lines break. */
function words(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}
