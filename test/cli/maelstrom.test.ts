// The command `maelstrom`: its options, and what it says about files that are no nodes.
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { written } from '../support/javascript-program.ts';
import { programWith } from '../support/maelstrom.ts';
import { caseNames, folder, whitewater } from './program.ts';

const ECHO = `
  const { createInterface } = require('node:readline');
  let id;
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, body } = JSON.parse(line);
    if (body.type === 'init') id = body.node_id;
    const answer = { ...body, type: body.type + '_ok', in_reply_to: body.msg_id };
    console.log(JSON.stringify({ src: id, dest: src, body: answer }));
  });`;

const quick = (): readonly string[] => ['--seeds', '2', '--jobs', '1', '--out', folder()];

describe('options have the names and the meaning of Maelstrom', () => {
  test('they are settings of the plan', async () => {
    const file = written({ 'echo.cjs': ECHO });
    const { code, campaign } = await whitewater(
      'maelstrom',
      '-w',
      'echo',
      '--bin',
      file,
      '--node-count',
      '3',
      '--time-limit',
      '2',
      '--rate',
      '30',
      '--latency',
      '20',
      '--nemesis',
      'partition, pause',
      '--topology',
      'line',
      '--json',
      ...quick(),
    );
    expect([code, campaign.profile, campaign.seeds, Math.floor(campaign.virtualSeconds)]).toEqual([0, 'echo', 2, 4]);
    expect(campaign.sometimes['a client was answered']).toBeGreaterThan(2 * 2 * 30 * 0.7);
  });

  test('commands written for Maelstrom work', async () => {
    const file = written({ 'echo.cjs': ECHO });
    const { code, stderr } = await whitewater(
      'maelstrom',
      'test',
      '-w',
      'echo',
      '--bin',
      file,
      '--node-count',
      '1',
      '--time-limit',
      '2',
      '--availability',
      'total',
      '--log-stderr',
      '--nemesis-interval',
      '5',
      ...quick(),
    );
    expect(code).toBe(0);
    expect(stderr).toMatch(/--log-stderr has no effect: replay --trace shows.*\n--nemesis-interval has no effect/);
  });

  test.each([
    ['--node-count', '1'],
    ['--latency', '400'],
  ])('%s %s does not change the rate', async (...option) => {
    const { campaign } = await whitewater(
      'maelstrom',
      '-w',
      'echo',
      written({ 'echo.cjs': ECHO }),
      ...option,
      '--json',
      ...quick(),
    );
    expect(campaign.sometimes['a client received echo_ok']).toBeGreaterThan(2 * 10 * 20 * 0.7);
  });

  test('a rate that the clients cannot reach is reported, and the advice reaches it', async () => {
    const words = [
      'maelstrom',
      '-w',
      'echo',
      written({ 'echo.cjs': ECHO }),
      '--rate',
      '1000',
      '--node-count',
      '3',
      '--time-limit',
      '1',
      '--json',
    ];
    const { stderr } = await whitewater(...words, ...quick());
    const [, concurrency = ''] = /--rate 1000 will not be reached.*--concurrency (\d+)/.exec(stderr) ?? [];
    const advised = await whitewater(...words, '--concurrency', concurrency, ...quick());
    expect(advised.stderr).not.toContain('will not be reached');
    expect(advised.campaign.sometimes['a client received echo_ok']).toBeGreaterThan(2 * 1000 * 0.8);
  });

  test('a node that answers within five seconds is available', async () => {
    const file = written({ 'echo.cjs': ECHO.replace('console.log(', 'setTimeout(console.log, 1500, ') });
    const { code } = await whitewater(
      'maelstrom',
      '-w',
      'echo',
      file,
      '--availability',
      'total',
      '--seeds',
      '4',
      '--jobs',
      '1',
      '--out',
      folder(),
    );
    expect(code).toBe(0);
  });

  test.each([
    ['read-uncommitted,read-committed', 0],
    ['read-committed,strict-serializable', 1],
  ])('each of %s is checked', async (levels, expected) => {
    const file = written({
      'alone.cjs': programWith(`const store = new Map();
      const step = ([f, k, v]) => [f, k, (f === 'w' ? store.set(k, v) : store).get(k) ?? null];
      on.txn = ({ txn }) => ({ txn: txn.map(step) });`),
    });
    const { code } = await whitewater(
      'maelstrom',
      '-w',
      'txn-rw-register',
      file,
      '--consistency-models',
      levels,
      '--shrink-attempts',
      '0',
      ...quick(),
    );
    expect(code).toBe(expected);
  });

  test('a cluster can have 30 nodes', async () => {
    const { code, stdout } = await whitewater(
      'maelstrom',
      '-w',
      'echo',
      written({ 'echo.cjs': ECHO }),
      '--node-count',
      '30',
      '--time-limit',
      '1',
      ...quick(),
    );
    expect([code, stdout]).toEqual([0, expect.stringContaining('2 passed')]);
  });

  test('the advice repeats them', async () => {
    const { stdout } = await whitewater(
      'maelstrom',
      '-w',
      'echo',
      written({ 'echo.cjs': ECHO }),
      '--rate',
      '10',
      '--nemesis',
      'partition',
      ...quick(),
    );
    expect(stdout).toMatch(/maelstrom --workload echo --rate 10 --nemesis partition \S+echo\.cjs --from 2 --time 10m/);
  });

  test.each([
    [['-w', 'ecko'], /--workload ecko: no such workload; did you mean "?echo"?/],
    [['--nemesis', 'partition,fire'], /--nemesis fire: no such fault/],
    [['--rate', '0'], /--rate must be a number of requests per second/],
    [['--latency', '500'], /--latency must be a number of milliseconds below 500/],
    [['--node-count', '31'], /--node-count must be a whole number from 1 to 30/],
    [['--availability', 'most'], /--availability must be total, or a number from 0 to 1/],
    [['--bin', 'node', '--', 'index.js'], /starts each node without arguments/],
  ])('%j is refused', async (options, message) => {
    const { code, stderr } = await whitewater('maelstrom', ...options, written({ 'echo.cjs': ECHO }), ...quick());
    expect(stderr).toMatch(message);
    expect(code).toBe(2);
  });
});

describe('a file that is no node', () => {
  const refused = async (...words: readonly string[]): Promise<string> => {
    const { code, stderr } = await whitewater('maelstrom', '-w', 'echo', ...words, ...quick());
    expect(code).toBe(2);
    return stderr;
  };

  test('is missing', async () => {
    expect(await refused()).toMatch(/needs the program of a node/);
    expect(await refused('nowhere.js')).toMatch(/nowhere\.js: there is no such file/);
  });

  test('is a folder, source code, or not executable', async () => {
    const place = folder();
    mkdirSync(join(place, 'node'));
    writeFileSync(join(place, 'main.go'), 'package main');
    writeFileSync(join(place, 'notes'), 'no program');
    chmodSync(join(place, 'notes'), 0o644);
    expect(await refused(join(place, 'node'))).toMatch(/this is a folder; give the program in it/);
    expect(await refused(join(place, 'main.go'))).toMatch(
      /this is source code; build it with: GOOS=js GOARCH=wasm go build -o node\.wasm \./,
    );
    expect(await refused(join(place, 'notes'))).toMatch(/can't be executed; make it executable with chmod \+x/);
  });

  test('has an error of syntax', async () => {
    expect(await refused(written({ 'node.js': 'const a = ;' }))).toMatch(
      /^whitewater: \S+node\.js: it can't be loaded:\n {2}node\.js:1:11: Unexpected ";"/,
    );
  });

  test.each(['with (Math) max(1);', 'await 1;'])('requires a missing file after %s', async (code) => {
    const stderr = await refused(written({ 'node.js': `${code}\nrequire('./missing');` }));
    expect(stderr).toMatch(/it can't be loaded:\n {2}node\.js:2:9: Could not resolve "\.\/missing"\n$/);
  });

  test.runIf(process.platform === 'linux')('was built for another processor', async () => {
    const file = join(folder(), 'node');
    const header = Buffer.alloc(64);
    header.write('\x7fELF', 'latin1');
    header.writeUInt16LE(process.arch === 'arm64' ? 0x3e : 0xb7, 18);
    writeFileSync(file, header, { mode: 0o755 });
    expect(await refused(file)).toMatch(/built for Linux on a\w\w64; .*GOOS=js GOARCH=wasm go build/);
  });

  test.each([
    ['#!/bin/sh\r\n', /Windows line break.*convert it with/],
    ['#!/nowhere/python\n', /interpreter \/nowhere\/python, which does not exist/],
  ])('starts with %j', async (line, message) => {
    const file = join(folder(), 'node.py');
    writeFileSync(file, line, { mode: 0o755 });
    expect(await refused(file)).toMatch(message);
  });

  test('was built for another target', async () => {
    const place = folder();
    writeFileSync(join(place, 'empty.wasm'), Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0));
    writeFileSync(join(place, 'text.wasm'), 'no module');
    expect(await refused(join(place, 'empty.wasm'))).toMatch(
      /no Go program; build the program with GOOS=js GOARCH=wasm go build/,
    );
    expect(await refused(join(place, 'text.wasm'))).toMatch(/no valid WebAssembly module/);
    writeFileSync(join(place, 'node.exe'), 'MZ', { mode: 0o755 });
    writeFileSync(join(place, 'node.py'), 'import sys', { mode: 0o755 });
    expect(await refused(join(place, 'node.exe'))).toMatch(/built for Windows.*GOOS=js GOARCH=wasm go build/);
    expect(await refused(join(place, 'node.py'))).toMatch(/must name its interpreter in the first line/);
  });
});

test('a native program is judged in real time, and its runs are not repeatable', async () => {
  const file = written({ echo: `#!${process.execPath}\n${ECHO}` });
  chmodSync(file, 0o755);
  const { code, campaign, stderr } = await whitewater(
    'maelstrom',
    '-w',
    'echo',
    file,
    '--time-limit',
    '1',
    '--seeds',
    '1',
    '--json',
    '--out',
    folder(),
  );
  expect(stderr).toContain("the runs of echo can't be repeated");
  expect([code, campaign.seeds]).toEqual([0, 1]);
  expect(campaign.sometimes['a client was answered']).toBeGreaterThan(0);
});

describe('the cases of a program', () => {
  const WRONG = ECHO.replace('...body,', '...body, echo: 0,');
  const failing = (file: string, out: string, ...more: readonly string[]) =>
    whitewater(
      'maelstrom',
      '-w',
      'echo',
      file,
      '--time-limit',
      '1',
      '--seeds',
      '1',
      '--jobs',
      '1',
      '--out',
      out,
      ...more,
    );

  test('have its name, so those of another program do not overwrite them', async () => {
    const out = folder();
    for (const name of ['one.cjs', 'two.cjs']) await failing(written({ [name]: WRONG }), out, '--shrink-attempts', '0');
    expect(caseNames(out).map((name) => name.replace(/-set-\w+/, ''))).toEqual([
      'maelstrom-one.cjs-echo-seed-0.json',
      'maelstrom-two.cjs-echo-seed-0.json',
    ]);
  });

  test.each([
    ['explain', 'How one.cjs violates'],
    ['shrink', 'one.cjs violates'],
    ['replay', 'VIOLATED  one.cjs:'],
  ])('%s names the program', async (command, text) => {
    const [file, out] = [written({ 'one.cjs': WRONG }), folder()];
    await failing(file, out, '--shrink-attempts', '0');
    const jobs = command === 'shrink' ? ['--jobs', '1'] : [];
    expect(
      (await whitewater(command, join(out, ...caseNames(out)), '--system', `maelstrom:${file}`, ...jobs)).stdout,
    ).toContain(text);
  });

  test('say that the violation is gone when the program is corrected', async () => {
    const out = folder();
    await failing(written({ 'node.cjs': WRONG }), out, '--shrink-attempts', '0');
    const { code, stdout } = await whitewater(
      'replay',
      join(out, ...caseNames(out)),
      '--system',
      `maelstrom:${written({ 'node.cjs': ECHO })}`,
    );
    expect([code, stdout]).toEqual([0, expect.stringMatching(/The run passes: the recorded violation \S+ is gone/)]);
  });

  test('are not shown with the recorded page of an earlier campaign', async () => {
    const [file, out] = [written({ 'node.cjs': WRONG }), folder()];
    await failing(file, out, '--shrink-attempts', '0');
    writeFileSync(join(out, caseNames(out).join().replace(/json$/, 'recorded.html')), 'another run');
    const { stdout } = await failing(file, out, '--shrink-attempts', '0');
    expect(stdout).toContain('replay: ');
    expect(stdout).not.toContain('recorded: ');
  });
});
