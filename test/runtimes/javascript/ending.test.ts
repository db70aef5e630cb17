import { expect, it } from 'vitest';
import { loadJavaScript } from '../../../src/runtimes/javascript/load-javascript.ts';
import { ProgramLoadError } from '../../../src/runtimes/program.ts';
import { loaded, written } from '../../support/javascript-program.ts';
import { runProgram, TestMachine } from '../../support/virtual-machine.ts';

async function ending(
  source: string,
  name?: string,
): Promise<{ exitCode: number | null; output: string; errors: string }> {
  const { machine, exitCode } = runProgram(await loaded(source, name), [], new TestMachine());
  return { exitCode, output: machine.output, errors: machine.errors };
}

it('a process ends when nothing can continue it', async () => {
  expect(
    await ending(`process.on('exit', (code) => console.log('exit', code)); setTimeout(() => console.log('timer'), 5);`),
  ).toEqual({ exitCode: 0, output: 'timer\nexit 0\n', errors: '' });
  expect(await ending('process.exitCode = 4;')).toMatchObject({ exitCode: 4 });
});

it('a module that waits for ever ends with the code 13', async () => {
  expect(await ending('await new Promise(() => {});')).toMatchObject({ exitCode: 13 });
});

it('`process.exit` ends a process at once, also in functions that handle errors', async () => {
  expect(
    await ending(`
    const later = async () => { await null; await null; console.log('too late'); };
    async function main() {
      try { await null; console.log('last'); process.exit(3); }
      catch { console.log('caught'); } finally { console.log('finally'); }
    }
    later(); main(); setTimeout(() => console.log('timer'), 1);`),
  ).toEqual({ exitCode: 3, output: 'last\n', errors: '' });
});

const FAILURES = {
  'an exception':
    `function broken() { throw new Error('oops'); }\n` + `setTimeout(() => console.log('too late'), 5);\nbroken();`,
  'an exception of a timer':
    `setTimeout(() => console.log('too late'), 5);\n` + `setTimeout(() => {\n throw new Error('oops'); }, 1);`,
  'a rejected promise':
    `setTimeout(() => console.log('too late'), 5);\nawait null;\n` + `Promise.reject(new Error('oops'));`,
  'an async function that nobody awaits':
    `setTimeout(() => console.log('too late'), 5);\n` +
    `(async () => { await null; await 1;\n throw new Error('oops'); })();`,
  'an exception at the top level after `await`':
    `setTimeout(() => console.log('too late'), 5);\n` + `await null;\nthrow new Error('oops');`,
};

for (const [name, source] of Object.entries(FAILURES)) {
  it(`${name} ends the process with the code 1, and the place on its error output`, async () => {
    const { exitCode, output, errors } = await ending(source);
    expect(output).toBe('');
    expect(errors).toMatch(/^Error: oops\n {4}at .*program\.mjs:[13]:\d+/);
    expect(exitCode).toBe(1);
  });
}

it('a rejection that is handled in time ends no process', async () => {
  expect(
    await ending(`
    const fails = async () => { throw new Error('oops'); };
    try { await fails(); } catch { console.log(1); }
    fails().catch(() => console.log(2));
    const late = fails(); await null; await null; late.catch(() => console.log(3));
    console.log((await Promise.allSettled([fails(), Promise.reject(7)])).length);
    await Promise.race([new Promise((resolve) => { setTimeout(resolve, 1); }), fails()]).catch(() => console.log(4));
    for await (const value of (async function* () { yield 5; })()) console.log(value);`),
  ).toMatchObject({ exitCode: 0, errors: '' });
});

it('a program can handle its errors itself', async () => {
  expect(
    await ending(`
    process.on('uncaughtException', (error, origin) => console.log('exception', error.message, origin));
    process.on('unhandledRejection', (reason) => console.log('rejection', reason));
    setTimeout(() => { throw new Error('one'); }, 1);
    setTimeout(() => { Promise.reject(2); }, 2);
    setTimeout(() => console.log('still running'), 3);`),
  ).toEqual({ exitCode: 0, output: 'exception one uncaughtException\nrejection 2\nstill running\n', errors: '' });
});

it("a file that can't be loaded is named with the line and the column", async () => {
  const load = (files: Readonly<Record<string, string>>): Promise<unknown> => loadJavaScript(written(files));
  await expect(load({ 'broken.js': 'let a;\nlet b = ;' })).rejects.toThrow(/broken\.js:2:9: Unexpected ";"/);
  await expect(load({ 'main.ts': 'import "./missing.js";' })).rejects.toThrow(
    /main\.ts:1:8: Could not resolve "\.\/missing\.js"/,
  );
  await expect(load({ 'main.js': 'require("left-pad")' })).rejects.toThrow(ProgramLoadError);
  await expect(loadJavaScript('/no/such/file.js')).rejects.toThrow('/no/such/file.js: there is no such file');
});

it('there is no network and no other process', async () => {
  expect(
    await ending(`
    import { connect } from 'node:net';
    import { execSync } from 'node:child_process';
    connect(80, 'example.org').on('error', (error) => console.log(error.code));
    fetch('http://example.org').catch((error) => console.log(error.cause.code));
    try { execSync('ls'); } catch (error) { console.log(error.message); }`),
  ).toMatchObject({
    output: 'child_process.execSync is not available on a virtual machine\nECONNREFUSED\nECONNREFUSED\n',
  });
});
