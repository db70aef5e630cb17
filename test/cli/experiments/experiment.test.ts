// `experiment`: what it prints and writes. experiment.long.test.ts runs all experiments, and interrupts one.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinedPattern } from '../../support/joined-pattern.ts';
import { folder, whitewater } from '../program.ts';

const TIMING = [
  'experiment',
  'timing',
  '--heartbeat',
  '50',
  '--election',
  '150-300',
  '--rtt',
  '2',
  '--nodes',
  '3',
  '--seeds',
  '1',
  '--jobs',
  '1',
];

describe('experiment', () => {
  test('lists the experiments', async () => {
    const { code, stdout } = await whitewater('experiment');
    expect(code).toBe(0);
    for (const name of ['election-timeouts', 'timing', 'reads']) expect(stdout).toMatch(new RegExp(`^${name} `, 'm'));
    const json = JSON.parse((await whitewater('experiment', '--json')).stdout) as readonly { readonly name: string }[];
    expect(json.map(({ name }) => name)).toEqual(['election-timeouts', 'timing', 'reads']);
  });

  test('prints the result within 100 columns, and writes a page, its plots and all figures', async () => {
    const out = join(folder(), 'new', 'folder');
    const csv = join(folder(), 'figures.csv');
    const { code, stdout } = await whitewater(...TIMING, '--out', out, '--csv', csv);
    expect(code).toBe(0);
    const [title = '', ...lines] = stdout.trimEnd().split('\n');
    expect(title).toMatch(
      /^\S.* {2}Is a heartbeat interval of 50 ms with election timeouts of 150 to 300 ms sensible\?$/,
    );
    expect(stdout).toMatch(/\nyour setting +50 +150-300 /);
    expect(stdout).toMatch(/\nRound trip 2 ms: the setting /);
    expect(lines.pop()).toMatch(
      joinedPattern(
        /trials in [\d.]+ s; to repeat it: node \S+ experiment timing /,
        /--heartbeat 50 --election 150-300 --rtt 2 --nodes 3 --seeds 1$/,
      ),
    );
    const written = lines.filter((line) => line.startsWith('written: '));
    expect(written).toHaveLength(5);
    for (const line of lines.slice(0, -written.length)) expect(line.length).toBeLessThanOrEqual(100);

    expect(readdirSync(out).sort()).toEqual(['timing-rtt-2.svg', 'timing.csv', 'timing.html', 'timing.json']);
    const figures = readFileSync(csv, 'utf8')
      .trimEnd()
      .split('\r\n')
      .map((line) => line.split(',')[1]);
    expect(figures.slice(0, 3)).toEqual(['setting', 'as asked', 'heartbeats twice as often']);
    expect(readFileSync(join(out, 'timing.csv'), 'utf8')).toBe(readFileSync(csv, 'utf8'));
    const page = readFileSync(join(out, 'timing.html'), 'utf8');
    // One for a wide screen, and one for a phone.
    expect(page.match(/<svg xmlns/g)).toHaveLength(2);
    expect(page).not.toMatch(/(src|href)="(?!data:,)[^"#]/);

    const again = await whitewater(...TIMING, '--out', out);
    expect([again.code, again.stderr]).toEqual([
      2,
      expect.stringMatching(/timing-rtt-2\.svg already exists; choose another name, or add --force/),
    ]);
    expect((await whitewater(...TIMING, '--out', out, '--force')).code).toBe(0);
  });

  test("prints the result though it can't be written, and ends with 4", async () => {
    const out = folder();
    writeFileSync(join(out, 'file'), '');
    const { code, stdout, stderr } = await whitewater(...TIMING, '--csv', join(out, 'file', 'line\nbreak.csv'));
    expect(code).toBe(4);
    expect(stdout).toContain('your setting');
    expect(stderr).toMatch(/^whitewater: .*line\\nbreak\.csv can't be written: .*\n$/);
    mkdirSync(join(out, 'folder'));
    expect((await whitewater(...TIMING, '--csv', join(out, 'folder'))).code).toBe(2);
  });

  test.each([
    [['raeds'], /there is no experiment raeds; .*reads/],
    [['reads', '--rtt', '5'], /--rtt is an option of experiment timing, not of reads/],
    [['timing', '--heartbeat', '200'], /--heartbeat 200 must be less than the shortest election timeout, 150 ms/],
    [['timing', '--election', '300-150'], /the shortest timeout comes first; did you mean 150-300\?/],
    [['timing', '--force'], /--force needs --out DIR or --csv FILE/],
    [['--csv', 'x.csv'], /--csv, --out and --force need the name of an experiment/],
  ])('refuses %j: exit 2', async (args, message) => {
    const { code, stderr } = await whitewater('experiment', ...args);
    expect(code).toBe(2);
    expect(stderr).toMatch(message);
  });
});
