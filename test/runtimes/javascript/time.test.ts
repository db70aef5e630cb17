import { expect, it } from 'vitest';
import { trapped } from '../../../src/io/trap.ts';
import { loaded, printed } from '../../support/javascript-program.ts';
import { lines, runProgram, TestMachine } from '../../support/virtual-machine.ts';

it('callbacks run in the order of Node.js', async () => {
  expect(
    await printed(
      `
    setTimeout(() => {
      console.log('timer 1');
      process.nextTick(() => console.log('tick of timer 1'));
      Promise.resolve().then(() => console.log('promise of timer 1'));
    }, 1);
    setTimeout(() => console.log('timer 0'), 0);
    setImmediate(() => console.log('immediate'));
    process.nextTick(() => { console.log('tick'); Promise.resolve().then(() => console.log('promise of tick')); });
    Promise.resolve().then(() => { console.log('promise'); process.nextTick(() => console.log('tick of promise')); })
      .then(() => console.log('next promise'));
    queueMicrotask(() => console.log('microtask'));
    (async () => { console.log('async'); await null; console.log('after await'); })();
    console.log('end of program');`,
      [],
      'program.cjs',
    ),
  ).toEqual([
    'async',
    'end of program',
    'tick',
    'promise',
    'microtask',
    'after await',
    'promise of tick',
    'next promise',
    'tick of promise',
    'immediate',
    'timer 1',
    'tick of timer 1',
    'promise of timer 1',
    'timer 0',
  ]);
});

it('the promises of a module come before `nextTick`, as in Node.js', async () => {
  expect(
    await printed(`process.nextTick(() => console.log('tick')); Promise.resolve().then(() => console.log('promise'));`),
  ).toEqual(['promise', 'tick']);
});

it('timers run at their time, and their clocks agree', async () => {
  const program = await loaded(`
    import { setTimeout as sleep } from 'node:timers/promises';
    const start = Date.now();
    const hr = process.hrtime.bigint();
    const timer = setInterval(() => console.log('interval', Date.now() - start, Math.floor(performance.now())), 100);
    await sleep(250);
    clearInterval(timer);
    console.log('slept', Date.now() - start, Number((process.hrtime.bigint() - hr) / 1000000n));`);
  const machine = new TestMachine();
  const process = program.start(machine);
  expect(machine.output).toBe('');
  expect(process.wakeAtUs).toBe(100_000);
  machine.runUntil(process, 1000);
  expect(machine.output).toBe('interval 100 100\ninterval 200 200\nslept 250 250\n');
  expect(process.exitCode).toBe(0);
});

it('timers that were cleared wake nobody, and those without a reference keep no process running', async () => {
  const program = await loaded(`
    clearTimeout(setTimeout(() => console.log('cleared'), 5));
    setTimeout(() => console.log('no reference'), 5000).unref();
    setTimeout(() => console.log('last'), 10);`);
  const machine = new TestMachine();
  const process = program.start(machine);
  expect(process.wakeAtUs).toBe(10_000);
  machine.runUntil(process, 60_000);
  expect(machine.output).toBe('last\n');
  expect(process.exitCode).toBe(0);
});

it('a loop of `setImmediate` lets time pass', async () => {
  const program = await loaded(`
    const end = Date.now() + 20;
    (function poll() { if (Date.now() < end) setImmediate(poll); else console.log('over'); })();`);
  const machine = new TestMachine();
  const process = program.start(machine);
  expect(machine.output).toBe('');
  machine.runUntil(process, 30);
  expect(machine.output).toBe('over\n');
});

it('dates are in UTC', async () => {
  expect(
    await printed(`
    console.log(new Date(2020, 0, 2, 3).toISOString(),
      new Date('2020-01-02T03:00:00').getTime() === Date.UTC(2020, 0, 2, 3));
    console.log(Date.parse('Jan 2 2020 03:00') === Date.UTC(2020, 0, 2, 3),
      new Date(0).toLocaleTimeString('en-US', { hour12: false, hour: '2-digit' }).slice(0, 2) % 24);
    console.log(String(new Date(0)), Intl.DateTimeFormat().resolvedOptions().timeZone,
      new Date(0).getHours(), new Date().getTimezoneOffset());`),
  ).toEqual([
    '2020-01-02T03:00:00.000Z true',
    'true 0',
    'Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time) UTC 0 0',
  ]);
});

const RANDOM = `
  import { randomBytes, randomInt, randomUUID } from 'node:crypto';
  import readline from 'node:readline';
  console.log(Math.random(), randomUUID(), randomInt(1000), randomBytes(4).toString('hex'),
    Date.now(), performance.now());
  readline.createInterface({ input: process.stdin }).on('line', (line) => {
    setTimeout(() => console.log(line, Date.now(), Math.random()), 100 * Math.random());
  });`;

it('equal machines give equal output, and another seed another one', async () => {
  const program = await loaded(RANDOM);
  const output = (seed: number): string =>
    runProgram(program, ['a', 'b', 'c'], new TestMachine({ seed })).machine.output;
  expect(output(1)).toBe(output(1));
  expect(output(1)).not.toBe(output(2));
  expect(output(1).split('\n')).toHaveLength(5);
});

it('a process runs while the functions of this computer are trapped', async () => {
  const program = await loaded(RANDOM);
  const machine = new TestMachine();
  const exitCode = trapped(() => {
    const process = program.start(machine);
    process.read(lines('a'));
    process.read(null);
    machine.runUntil(process, 200);
    return process.exitCode;
  });
  expect(exitCode).toBe(0);
  expect(machine.errors).toBe('');
});
