import { inspect } from 'node:util';
import { runInThisContext } from 'node:vm';
import { expect, it } from 'vitest';
import { loadJavaScript } from '../../../src/runtimes/javascript/load-javascript.ts';
import { loaded, printed, written } from '../../support/javascript-program.ts';
import { runProgram, TestMachine } from '../../support/virtual-machine.ts';

async function output(files: Readonly<Record<string, string>>): Promise<string> {
  const { machine } = runProgram(await loadJavaScript(written(files)), []);
  return machine.output + machine.errors;
}

it('a program can be TypeScript, with several files, JSON, and packages', async () => {
  expect(
    await output({
      'src/main.ts': `#!/usr/bin/env -S node --import tsx
      import settings from '../settings.json' with { type: 'json' };
      import { double, type Settings } from './double.ts';
      import old, { name } from 'old-package';
      const given: Settings = settings;
      const { later } = await import('./later.js');
      console.log(double(given.value), old.name, name, later);`,
      'src/double.ts':
        'export interface Settings { value: number }\nexport const double = (value: number): number => 2 * value;',
      'src/later.js': 'export const later = await Promise.resolve("later");',
      'settings.json': '{ "value": 21 }',
      'node_modules/old-package/package.json':
        '{ "name": "old-package", "main": "lib/index.js", "module": "lib/other.js" }',
      'node_modules/old-package/lib/index.js': 'exports.name = require("./name");',
      'node_modules/old-package/lib/name.js': 'module.exports = "old";',
    }),
  ).toBe('42 old old later\n');
});

it('a program knows its own path, and whether it is the main program', async () => {
  expect(
    await output({
      'node.cjs':
        'const other = require("./lib/other.cjs"); ' +
        'console.log(__filename, __dirname, require.main === module, process.argv[1], other);',
      'lib/other.cjs': 'module.exports = [require.main === module, __filename];',
    }),
  ).toBe("/node.cjs / true /node.cjs [ false, '/lib/other.cjs' ]\n");
  expect(
    await output({
      'node.mjs': `
      import { dirname } from 'node:path';
      import { fileURLToPath, pathToFileURL } from 'node:url';
      const __dirname = dirname(fileURLToPath(import.meta.url));
      console.log(__dirname, import.meta.url === pathToFileURL(process.argv[1]).href, import.meta.filename);`,
    }),
  ).toBe('/ true /node.mjs\n');
});

it('old scripts can use what modules forbid', async () => {
  expect(
    await output({ 'old.js': 'for (i = 0; i < 2; i++); with ({ a: 010 }) { console.log(i, a, typeof this); }' }),
  ).toBe('2 8 object\n');
});

it('a module can import old packages that strict code forbids', async () => {
  expect(
    await output({
      'main.mjs': 'import value from "old"; console.log(value);',
      'node_modules/old/package.json': '{ "name": "old" }',
      'node_modules/old/index.js': 'undeclared = 5; module.exports = undeclared;',
    }),
  ).toBe('5\n');
  expect(await output({ 'main.mjs': 'undeclared = 5;' })).toContain('ReferenceError: undeclared is not defined');
});

it('several programs can be loaded at the same time', async () => {
  expect(await Promise.all([1, 2, 3].map((value) => printed(`console.log(${value});`)))).toEqual([['1'], ['2'], ['3']]);
});

it('a module that is optional can be missing', async () => {
  expect(
    await output({ 'a.cjs': 'try { require("not-installed"); } catch (error) { console.log(error.code); }' }),
  ).toBe('MODULE_NOT_FOUND\n');
});

it('`AsyncLocalStorage` follows promises, timers and events', async () => {
  expect(
    await printed(`
    import { AsyncLocalStorage } from 'node:async_hooks';
    import { setTimeout as sleep } from 'node:timers/promises';
    const storage = new AsyncLocalStorage();
    const run = (name) => storage.run(name, async () => {
      await null;
      await sleep(5);
      process.nextTick(() => setTimeout(() => console.log(storage.getStore()), 1));
    });
    run('a'); run('b');
    console.log(storage.getStore());`),
  ).toEqual(['undefined', 'a', 'b']);
});

it('other modules behave as in Node.js', async () => {
  expect(
    await printed(`
    import assert from 'node:assert';
    import { createHash } from 'node:crypto';
    import { EventEmitter, on, once } from 'node:events';
    import os from 'node:os';
    import path from 'node:path';
    import util from 'node:util';
    console.log(createHash('sha256').update('a').digest('hex').slice(0, 8), os.hostname(),
      path.join('a', '..', 'b'), util.format('%s %d', 'x', 5));
    console.log(structuredClone(new Map([[1, { date: new Date(0) }]])));
    const emitter = new EventEmitter();
    setTimeout(() => { emitter.emit('x', 1); emitter.emit('x', 2); }, 1);
    console.log(await once(emitter, 'x'));
    assert.deepStrictEqual({ a: [1] }, { a: [1] });
    assert.throws(() => assert.strictEqual(1, 2), { code: 'ERR_ASSERTION' });
    const controller = new AbortController();
    controller.signal.addEventListener('abort', () => console.log(controller.signal.reason.name));
    controller.abort();
    console.log(new URL('../c?d=1', 'http://a/b/').searchParams.get('d'),
      Buffer.from('aGk=', 'base64').toString(), new TextEncoder().encode('ü').length);
    console.log(await util.promisify(setTimeout)(1, 'value'));`),
  ).toEqual([
    'ca978112 localhost b x 5',
    'Map(1) { 1 => { date: 1970-01-01T00:00:00.000Z } }',
    '[ 1 ]',
    'AbortError',
    '1 hi 2',
    'value',
  ]);
});

it('processes have different numbers', async () => {
  const program = await loaded(
    'import { pid } from "node:process"; console.log(pid, process.pid === pid, process.kill(pid, 0));',
  );
  const outputs = [1, 2, 3].map((seed) => runProgram(program, [], new TestMachine({ seed })).machine.output);
  expect(new Set(outputs).size).toBe(3);
  for (const output of outputs) expect(output).toMatch(/^[1-9]\d* true true\n$/);
});

it('packages that write logs find what they need to start', async () => {
  expect(
    await printed(`
    import cluster from 'node:cluster';
    if (cluster.isPrimary) cluster.on('message', () => {}).on('exit', () => {});
    console.log(typeof process.stderr.pipe, process.stderr._writableState.objectMode);`),
  ).toEqual(['function false']);
});

it('values are shown as in Node.js', async () => {
  const values = `[{ a: 1, 'b-c': "it's", d: [1, [2, [3, [4]]]] }, [undefined, null, -0, 10n, Symbol('s')],
    new Set(['x']), new Map([['k', {}]]),
    [, 1], { f() {}, g: class A {}, get h() { return 1; } }, Object.create(null),
    new Date(0), /x/g, new Uint8Array(3), { x: 'y'.repeat(70), z: 1 },
    { src: 'c1', dest: 'n1', body: { type: 'broadcast_ok', msg_id: 1, in_reply_to: 2, messages: [1, 2, 3] } },
    'a', new (class B { c = 1; })()]`;
  const expected: unknown = runInThisContext(values);
  const given = await printed(`for (const value of ${values}) console.log([value]);`);
  expect(given).toEqual((expected as unknown[]).flatMap((value) => inspect([value]).split('\n')));
});
