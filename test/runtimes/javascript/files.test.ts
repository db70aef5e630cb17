import { expect, it } from 'vitest';
import { MemoryFiles } from '../../../src/runtimes/files/memory-files.ts';
import { loaded, printed } from '../../support/javascript-program.ts';
import { TestMachine } from '../../support/virtual-machine.ts';

it('a program writes and reads files in each of the three forms', async () => {
  expect(
    await printed(`
    import fs from 'node:fs';
    import { appendFile, open, readFile, rename } from 'node:fs/promises';
    fs.mkdirSync('data/log', { recursive: true });
    fs.writeFileSync('data/a', 'one\\n');
    fs.appendFileSync('data/a', Buffer.from('two\\n'));
    await appendFile('data/a', 'three\\n');
    await rename('data/a', 'data/b');
    console.log((await readFile('/data/b', 'utf8')).split('\\n').length, fs.readdirSync('data'),
      fs.existsSync('data/a'), fs.statSync('data/b').size);
    const file = await open('data/b', 'r+');
    await file.write('ONE', 0);
    await file.close();
    fs.readFile('data/b', 'utf8', (error, text) => {
      console.log(error, JSON.stringify(text));
      fs.readFile('missing', (failure) => console.log(failure.code, failure.message));
    });`),
  ).toEqual([
    "4 [ 'b', 'log' ] false 14",
    'null "ONE\\ntwo\\nthree\\n"',
    "ENOENT ENOENT: no such file or directory, open 'missing'",
  ]);
});

it('streams write files, and readline reads them', async () => {
  expect(
    await printed(`
    import fs from 'node:fs';
    import readline from 'node:readline';
    const log = fs.createWriteStream('log', { flags: 'a' });
    log.write('one\\n');
    log.end('two\\n', async () => {
      for await (const line of readline.createInterface({ input: fs.createReadStream('log') })) console.log(line);
    });`),
  ).toEqual(['one', 'two']);
});

it('`fsyncSync` waits for the disk, and `fsync` continues when the machine says so', async () => {
  const program = await loaded(`
    import fs from 'node:fs';
    import { open } from 'node:fs/promises';
    const file = fs.openSync('log', 'a');
    fs.writeSync(file, 'x');
    fs.fsyncSync(file);
    console.log('durable');
    fs.fsync(file, (error) => console.log('callback', error));
    open('log').then(async (handle) => { await handle.sync(); console.log('promise'); });
    console.log('waiting');`);
  const machine = new TestMachine();
  const process = program.start(machine);
  expect(machine.requests).toEqual(['syncAndWait', 'print durable', 'sync', 'print waiting', 'sync']);
  expect(process.exitCode).toBeNull();
  for (const done of machine.synced) done();
  expect(machine.output).toBe('durable\nwaiting\ncallback null\npromise\n');
  expect(process.exitCode).toBe(0);
});

it('a restarted process finds the files of its machine', async () => {
  const program = await loaded(`
    import fs from 'node:fs';
    const count = fs.existsSync('count') ? Number(fs.readFileSync('count', 'utf8')) + 1 : 1;
    fs.writeFileSync('count', String(count));
    console.log(count);`);
  const first = new MemoryFiles([]);
  program.start(new TestMachine({ files: first }));
  const machine = new TestMachine({ files: new MemoryFiles(first.takeRecords()) });
  program.start(machine);
  expect(machine.output).toBe('2\n');
});

it('a program can write to folders that exist on its own computer', async () => {
  expect(
    await printed(`
    import fs from 'node:fs';
    fs.appendFileSync('/tmp/log/node.txt', 'x');
    console.log(fs.readFileSync('/tmp/log/node.txt', 'utf8'));`),
  ).toEqual(['x']);
});
