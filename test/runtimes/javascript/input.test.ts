import { describe, expect, it } from 'vitest';
import { loaded, printed } from '../../support/javascript-program.ts';
import { lines, TestMachine } from '../../support/virtual-machine.ts';

const READERS = {
  'the event `line` of readline': `
    const readline = require('readline');
    const rl = readline.createInterface({ input: process.stdin, output: process.stdout, terminal: false });
    rl.on('line', (line) => { console.log('got ' + line); });
    rl.on('close', () => { console.log('over'); });`,
  'a loop over readline': `
    import readline from 'node:readline';
    for await (const line of readline.createInterface({ input: process.stdin })) console.log('got ' + line);
    console.log('over');`,
  'a loop over readline in a function': `
    import * as readline from 'node:readline/promises';
    async function main() {
      for await (const line of readline.createInterface({ input: process.stdin, crlfDelay: Infinity }))
        console.log('got ' + line);
    }
    main().then(() => console.log('over'));`,
  'the event `data`': `
    let rest = '';
    process.stdin.setEncoding('utf8');
    process.stdin.on('data', (text) => {
      const parts = (rest + text).split('\\n');
      rest = parts.pop();
      for (const line of parts) process.stdout.write('got ' + line + '\\n');
    });
    process.stdin.on('end', () => { process.stdout.write('over\\n'); });`,
  'the event `data` with buffers': `
    const chunks = [];
    process.stdin.on('data', (chunk) => chunks.push(chunk));
    process.stdin.on('end', () => {
      for (const line of Buffer.concat(chunks).toString().trimEnd().split('\\n')) console.log('got ' + line);
      console.log('over');
    });`,
  'the event `readable`': `
    process.stdin.setEncoding('utf8');
    process.stdin.on('readable', () => {
      let chunk;
      while ((chunk = process.stdin.read()) !== null)
        for (const line of chunk.trimEnd().split('\\n')) console.log('got ' + line);
    });
    process.stdin.on('end', () => console.log('over'));`,
  'a loop over the standard input': `
    let text = '';
    for await (const chunk of process.stdin) text += chunk;
    for (const line of text.trimEnd().split('\\n')) console.log('got ' + line);
    console.log('over');`,
  'streams': `
    import { Transform, Writable } from 'node:stream';
    import { pipeline } from 'node:stream/promises';
    const lines = new Transform({ readableObjectMode: true, transform(chunk, _encoding, done) {
      for (const line of chunk.toString().trimEnd().split('\\n')) this.push(line);
      done();
    } });
    await pipeline(process.stdin, lines,
      new Writable({ objectMode: true, write(line, _encoding, done) { console.log('got ' + line); done(); } }));
    console.log('over');`,
  'a pipe to the standard output': `
    import { Transform } from 'node:stream';
    process.stdin.pipe(new Transform({ transform(chunk, _encoding, done) {
      done(null, chunk.toString().replaceAll(/^(?=.)/gm, 'got '));
    }, flush(done) { done(null, 'over\\n'); } })).pipe(process.stdout);`,
};

describe('a program reads its standard input', () => {
  for (const [name, source] of Object.entries(READERS)) {
    it(`by ${name}`, async () => {
      expect(
        await printed(source, ['one', 'zwölf €'], source.includes('require(') ? 'program.cjs' : 'program.mjs'),
      ).toEqual(['got one', 'got zwölf €', 'over']);
    });
  }

  it('and answers a line before the call returns, also in async functions', async () => {
    const program = await loaded(`
      import readline from 'node:readline';
      readline.createInterface({ input: process.stdin }).on('line', async (line) => {
        await null;
        await new Promise((resolve) => setImmediate(resolve));
        console.log(JSON.stringify({ answer: line }));
      });`);
    const machine = new TestMachine();
    const process = program.start(machine);
    process.read(lines('a'));
    expect(machine.output).toBe('{"answer":"a"}\n');
    expect(process.exitCode).toBeNull();
  });

  it('in parts that end within a line and within a character', async () => {
    const program = await loaded(`
      import readline from 'node:readline';
      readline.createInterface({ input: process.stdin }).on('line', (line) => console.log('<' + line + '>'));`);
    const machine = new TestMachine();
    const process = program.start(machine);
    for (const byte of lines('a €', 'b')) process.read(Uint8Array.of(byte));
    process.read(new TextEncoder().encode('without end'));
    expect(machine.output).toBe('<a €>\n<b>\n');
    process.read(null);
    expect(machine.output).toBe('<a €>\n<b>\n<without end>\n');
    expect(process.exitCode).toBe(0);
  });

  it('but not synchronously, even if the program asks again after each error', async () => {
    const program = await loaded(`
      import fs from 'node:fs';
      for (;;) {
        try { fs.readSync(0, new Uint8Array(10)); } catch (error) { if (error.code !== 'EAGAIN') throw error; }
      }`);
    const machine = new TestMachine();
    expect(program.start(machine).exitCode).toBe(1);
    expect(machine.errors).toContain('use process.stdin or readline');
  });
});
