// Go programs that were built from fixtures/ with the Go compiler, on a virtual machine.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { accelerated } from '../../../src/runtimes/go/accelerated.ts';
import { goProgram, loadGoProgram } from '../../../src/runtimes/go/go-program.ts';
import { type Program, ProgramError } from '../../../src/runtimes/program.ts';
import { folder } from '../../support/folder.ts';
import { builtIn } from '../../support/go-build.ts';
import { build, has } from '../../support/tools.ts';
import { completed, TestMachine } from '../../support/virtual-machine.ts';

const fixtures = join(import.meta.dirname, 'fixtures');

/** Builds a program, and returns the bytes of the module. */
function built(name: string) {
  return readFileSync(builtIn(fixtures, `${name}.go`));
}

const encoder = new TextEncoder();

describe.runIf(has('go'))('with the Go compiler,', () => {
  let bytes: ReturnType<typeof built>;
  let everything: Program;
  beforeAll(() => {
    bytes = built('everything');
    everything = loadGoProgram(bytes);
  });
  const run = (part: string, seed = 1) =>
    completed(everything, new TestMachine({ seed, args: [part, 'more'], environment: { COLOR: 'red' } }));

  test('a program sees the arguments, the environment and the time of its machine, and can log errors', () => {
    expect(run('words')).toEqual({
      exitCode: 0,
      output: '[words more] red 2023-11-14T22:13:20Z\n',
      errors: 'to the error output\n',
    });
  });

  test('sleeps, tickers, timers and deadlines take virtual time', () => {
    expect(run('sleepers').output.split('\n')).toEqual([
      'slept 10 10ms',
      'slept 20 20ms',
      'slept 30 30ms',
      'tick 1s',
      'tick 2s',
      'tick 3s',
      'context deadline exceeded fired 33s',
      '',
    ]);
  });

  test('random numbers and the order of maps depend only on the seed', () => {
    const outputs = [1, 1, 2, 3].map((seed) => run('randomness', seed).output);
    expect(outputs[0]).toBe(outputs[1]);
    expect(new Set(outputs).size).toBe(3);
  });

  test('processes on different machines have different numbers', () => {
    const pids = [1, 2, 3].map((seed) => run('randomness', seed).output.split(' ').at(-1));
    expect(new Set(pids).size).toBe(3);
  });

  test('a process that uses the memory of earlier ones does the same as in new memory', () => {
    const program = loadGoProgram(bytes);
    const outputs = ['randomness', 'files', 'panic', 'sleepers', 'randomness', 'exit', 'randomness'].map((part) => {
      const machine = new TestMachine({ args: [part] });
      const process = program.start(machine);
      machine.runFor(process, 60_000);
      process.stop?.();
      return part === 'randomness' ? machine.output : run(part).output === machine.output;
    });
    const expected = run('randomness').output;
    expect(outputs).toEqual([expected, true, true, true, expected, true, expected]);
  });

  test('the stack of a goroutine moves only if it needs more than 8 KiB', () => {
    const unchanged = goProgram(new WebAssembly.Module(bytes));
    expect(completed(unchanged, new TestMachine({ args: ['stack'] })).output).toContain('4 true');
    expect(run('stack').output).toBe('0 false\n4 false\n64 true\n');
  });

  test.each(['go1.20.1', 'go1.99.0', 'go1.2.26', 'go1.260.1', 'go1.26rc1', 'devel go1.26.1', null])(
    'a program that names the version %s is not patched',
    (version) => {
      const module = withVersion(bytes, version);
      expect(accelerated(module) === module).toBe(true);
    },
  );

  test('a program without the names of its functions is not patched', () => {
    const module = Buffer.from(bytes);
    module.write('X', module.lastIndexOf('\x04name\x01') + 1);
    expect(accelerated(module) === module).toBe(true);
  });

  test('a program of any release of a tested version is patched', () => {
    const module = withVersion(bytes, 'go1.26.99');
    expect(accelerated(module).length).toBeGreaterThan(module.length);
  });

  test('a program of an unknown version has the same results, but smaller stacks', () => {
    const unknown = loadGoProgram(withVersion(bytes, 'go1.99.0'));
    const runUnknown = (part: string) =>
      completed(unknown, new TestMachine({ args: [part, 'more'], environment: { COLOR: 'red' } }));
    for (const part of ['words', 'sleepers', 'files', 'exit']) expect(runUnknown(part), part).toEqual(run(part));
    expect(runUnknown('stack').output).toContain('4 true');
  });

  test('a process that was stopped does nothing, even if a sync is completed', () => {
    const machine = new TestMachine({ args: ['files'] });
    const process = everything.start(machine);
    process.stop?.();
    machine.synced.pop()?.();
    process.wake();
    expect([machine.output, machine.errors, process.wakeAtUs]).toEqual(['', '', Infinity]);
  });

  test.each([
    ['changed', () => everything],
    ['not changed', () => goProgram(new WebAssembly.Module(bytes))],
  ])('files can be written, synced, renamed, listed and removed by a module that was %s', (_, program) => {
    expect(completed(program(), new TestMachine({ args: ['files'] }))).toEqual({
      exitCode: 0,
      errors: '',
      output: [
        'Wor|hello Wor|9 false a',
        'b false c false logs true cd true stat /data/b: No such file or directory',
        'true <nil>',
        '/data 1',
        '',
      ].join('\n'),
    });
  });

  test.runIf(process.platform === 'linux')(
    'random operations on files have the same results as on this machine',
    () => {
      const native = join(folder(), 'filework');
      build('go', ['build', '-o', native, 'filework.go'], { cwd: fixtures });
      const program = loadGoProgram(built('filework'));
      for (let seed = 1; seed <= 10; seed++) {
        const { output } = completed(program, new TestMachine({ args: ['/', String(seed)] }));
        expect(output, `seed ${seed}`).toBe(execFileSync(native, [folder(), String(seed)], { encoding: 'utf8' }));
      }
    },
  );

  test('a sync lasts until the machine says so, and other goroutines continue', () => {
    const machine = new TestMachine({ args: ['files'] });
    const process = everything.start(machine);
    expect({ syncs: machine.synced.length, exitCode: process.exitCode, output: machine.output }).toEqual({
      syncs: 1,
      exitCode: null,
      output: '',
    });
    machine.synced.pop()?.();
    expect(machine.synced).toHaveLength(1);
    machine.synced.pop()?.();
    expect(process.exitCode).toBe(0);
  });

  test('calls of the network fail with an error that the program can handle', () => {
    const { exitCode, output } = run('network');
    expect(exitCode).toBe(0);
    expect(output).toMatch(
      /^dial tcp 192\.0\.2\.1:80: .*\nGet "http:\/\/node\.invalid\/": dial tcp: lookup node\.invalid.*\n$/,
    );
  });

  test.each([
    ['exit', 7, /^$/],
    ['panic', 2, /^panic: out of ideas\n\ngoroutine 1 \[running\]:\nmain\.main\.func/],
    ['deadlock', 2, /^fatal error: all goroutines are asleep - deadlock!\n/],
    ['memory', 2, /^fatal error: runtime: cannot allocate memory|^(runtime|fatal error): out of memory/],
    ['recursion', 2, /^fatal error: Maximum call stack size exceeded\n$/],
  ])('a program that ends with %s has the exit code %d', (part, code, errors) => {
    const { exitCode, errors: printed } = run(part);
    expect(exitCode).toBe(code);
    expect(printed).toMatch(errors);
  });

  test('a program can panic while it waits for input', () => {
    const machine = new TestMachine({ args: ['background'] });
    const process = everything.start(machine);
    machine.runFor(process, 2000);
    expect(process.exitCode).toBe(2);
    expect(machine.errors).toMatch(/^panic: out of time\n\ngoroutine \d+ \[running\]:\n/);
  });

  test('a machine can end a process with an exception, and others continue', () => {
    const machine = new TestMachine({ args: ['words'] });
    machine.print = () => {
      throw new Error('the machine has crashed');
    };
    expect(() => everything.start(machine)).toThrow('the machine has crashed');
    expect(run('exit').exitCode).toBe(7);
  });

  test('a program with too many arguments can not start', () => {
    expect(() => everything.start(new TestMachine({ args: ['a'.repeat(9000)] }))).toThrow(ProgramError);
  });

  test('a node answers each line in a goroutine of its own', () => {
    const machine = new TestMachine();
    const process = loadGoProgram(built('answering')).start(machine);
    const ask = (body: object) => process.read(encoder.encode(`${JSON.stringify({ src: 'c1', dest: 'n1', body })}\n`));
    ask({ type: 'init', msg_id: 1, node_id: 'n1', node_ids: ['n1', 'n2'] });
    ask({ type: 'slow', msg_id: 2, message: 50 });
    ask({ type: 'slow', msg_id: 3, message: 20 });
    ask({ type: 'broadcast', msg_id: 4, message: 7 });
    machine.runFor(process, 100);
    expect(
      machine.output
        .trim()
        .split('\n')
        .map((line): unknown => JSON.parse(line)),
    ).toMatchObject([
      { dest: 'c1', body: { type: 'init_ok', in_reply_to: 1 } },
      { dest: 'n2', body: { type: 'broadcast', message: 7 } },
      { dest: 'c1', body: { type: 'broadcast_ok', in_reply_to: 4 } },
      { dest: 'c1', body: { type: 'slow_ok', in_reply_to: 3 } },
      { dest: 'c1', body: { type: 'slow_ok', in_reply_to: 2 } },
    ]);
    process.read(null);
    expect(process.exitCode).toBe(0);
  });

  test('a machine can answer while the program writes', () => {
    const machine = new TestMachine();
    const process = loadGoProgram(built('answering')).start(machine);
    let answers = 0;
    machine.print = () => {
      if (++answers < 10) process.read(encoder.encode(`{"src":"c1","body":{"type":"echo","msg_id":${answers + 1}}}\n`));
    };
    process.read(encoder.encode('{"src":"c1","body":{"type":"init","msg_id":1}}\n'));
    expect(answers).toBe(10);
  });

  test('a program waits for input at any depth, also in a module that was not changed', () => {
    const file = built('stacks');
    const outputs = [loadGoProgram(file), goProgram(new WebAssembly.Module(file))].map((program) =>
      outputOfStacks(program),
    );
    expect(outputs).toEqual(['1000 6900\n', '1000 6900\n']);
  });
});

/** Replaces the section in which a module names its version of Go. Null: the module has no such section. */
function withVersion(module: Buffer, version: string | null): Buffer {
  const text = (value: string) => [value.length, ...encoder.encode(value)];
  const renamed = Buffer.from(module);
  renamed.write('X', module.lastIndexOf(Buffer.from([...text('producers'), 2, ...text('language')])) + 1);
  if (version === null) return renamed;
  const content = [...text('producers'), 1, ...text('language'), 1, ...text('Go'), ...text(version)];
  return Buffer.concat([renamed, Uint8Array.of(0, content.length, ...content)]);
}

function outputOfStacks(program: Program): string {
  const machine = new TestMachine();
  const process = program.start(machine);
  for (let line = 0; line < 1000; line++) {
    process.read(encoder.encode(`line ${line % 100}\n`));
    if (line % 3 === 0) machine.runFor(process, 2);
  }
  process.read(null);
  return machine.output;
}
