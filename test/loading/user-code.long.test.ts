// What the user's own code does to the program: it never ends it unsaid, and never writes where the results go.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ended, folder, spawned, start, whitewater } from '../cli/program.ts';

const system = (name: string): string => `test/cli/systems/${name}.js`;

/** A scenario's file with this text. */
function file(text: string): string {
  const path = join(folder(), 'mine.ts');
  writeFileSync(path, `import { scenario } from 'whitewater';\n${text}`);
  return path;
}

const playing = (body: string): string => file(`export default scenario({ title: 'Mine', source: 'here', ${body} });`);

describe('code that ends the program', () => {
  test.each([
    [
      'while a scenario is loaded',
      ['scenario', 'run', file('process.exit(0);')],
      /the file can't be loaded: it ends the process/,
    ],
    [
      'while it waits for ever',
      ['scenario', 'run', file('await new Promise(() => {});')],
      /or waits for something that never happens/,
    ],
    [
      'while a scenario is played',
      ['scenario', 'run', playing('play() { process.exit(0); }')],
      /its code ended the process/,
    ],
    [
      'while a system is loaded',
      ['campaign', '--seeds', '2', '--system', system('leaving')],
      /leaving.js: the file can't be loaded/,
    ],
    [
      'while a system waits',
      ['replay', '--seed', '2', '--system', system('waiting')],
      /waiting.js: the file can't be loaded/,
    ],
    ['in a run', ['replay', '--seed', '2', '--nodes', '5', '--system', system('dying')], /its code ended the process/],
  ])('%s is wrong usage, and told', async (_when, args, message) => {
    const { code, stdout, stderr } = await spawned(...args);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).not.toMatch(/\n {4}at |unsettled/);
  });
});

describe('a system’s file', () => {
  const program = 'import { raftSystem } from "whitewater";\nexport default { ...raftSystem, name: "mine" };\n';
  const written = (name: string, text: string): string => {
    const path = join(folder(), name);
    writeFileSync(path, text);
    return path;
  };

  test.each(['mine.js', 'mine.ts'])('%s can import whitewater wherever it lies, in each thread', async (name) => {
    const path = written(name, `${program}${name.endsWith('.ts') ? 'export const typed: number = 1;\n' : ''}`);
    writeFileSync(join(path, '../package.json'), '{ "type": "commonjs" }');
    const { code, stderr, campaign } = await whitewater('campaign', '--seeds', '2', '--system', path, '--json');
    expect({ code, stderr, system: campaign.system }).toEqual({ code: 0, stderr: '', system: 'mine' });
  });

  test.each([
    [
      'with wrong syntax',
      'mine.js',
      'export const one = 1;\nexport default { two: 2;\n',
      /mine\.js:2:24: Expected "}"/,
    ],
    ['with wrong syntax in TypeScript', 'mine.ts', 'export default { two: 2;\n', /mine\.ts:1:24: Expected "}"/],
    ['that throws', 'mine.js', '\nthrow new Error("on\\npurpose");\n', /mine\.js:2:7: on\\npurpose\n$/],
    ['that throws within a function of Node', 'mine.js', 'JSON.parse("{");\n', /mine\.js:1:6: Expected/],
    [
      'that imports a missing file',
      'mine.js',
      'import "./missing.js";\n',
      /mine\.js:1:8: Could not resolve ".\/missing.js"/,
    ],
  ])('%s is bad input, and the message has its position', async (_what, name, text, message) => {
    const { code, stdout, stderr } = await whitewater('replay', '--seed', '1', '--system', written(name, text));
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr.trimEnd().split('\n')).toHaveLength(2);
  });

  test('that throws in TypeScript is told with its position there', async () => {
    const path = written('mine.ts', 'const one: number = 1;\nthrow new Error(`number ${one}`);\n');
    const { code, stderr } = await spawned('replay', '--seed', '1', '--system', path);
    expect(code).toBe(2);
    expect(stderr).toMatch(/the file can't be loaded:\n {2}\S+mine\.ts:2:7: number 1\n$/);
  });

  test('that rejects a promise after it was loaded is bad input, too', async () => {
    const path = written('mine.js', `${program}void Promise.reject(new Error("late"));\n`);
    const { code, stderr } = await spawned('replay', '--seed', '1', '--system', path);
    expect(code).toBe(2);
    expect(stderr).toMatch(/mine\.js: its code threw an error that nothing caught:\n {2}\S+mine\.js:3:21: late\n$/);
  });
});

describe('what it prints goes to standard error', () => {
  test('of a system, here and in the workers', async () => {
    const { code, stderr, campaign } = await whitewater(
      'campaign',
      '--seeds',
      '4',
      '--system',
      system('chatty'),
      '--json',
    );
    expect({ code, seeds: campaign.seeds }).toEqual({ code: 0, seeds: 4 });
    expect(stderr).toMatch(/the module is loaded[^]*a node boots/);
  });

  test('of a scenario', async () => {
    const { stdout, stderr } = await whitewater(
      'scenario',
      'run',
      playing('play(world) { console.log("it plays"); world.expect("so it is", true); }'),
      '--json',
    );
    expect(JSON.parse(stdout)).toMatchObject({ passed: true });
    expect(stderr).toBe('it plays\n');
  });
});

test('a scenario that waits has failed a check, whatever becomes of its promise', async () => {
  const { code, stdout, stderr } = await whitewater(
    'scenario',
    'run',
    playing('async play(world) { world.expect("so it is", true); await null; throw new Error("late"); }'),
  );
  expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
  expect(stdout).toMatch(/✗ play must not return a promise/);
});

test('a step that never comes back does not outlast Ctrl-C', async () => {
  const child = start('campaign', '--system', system('looping'), '--jobs', '1', '--json');
  const whole = ended(child);
  child.stderr?.once('data', () => child.kill('SIGINT'));
  const { code, campaign } = await whole;
  expect(code).toBe(130);
  expect(campaign).toMatchObject({ seeds: 0, interrupted: true });
});
