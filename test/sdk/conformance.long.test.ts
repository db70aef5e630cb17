// Every SDK gives the same transcript for the same script. Each has a small adapter in adapters/ that uses all of it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EFFECTS, EVENTS } from '../../src/runtimes/binary-interface/codes.ts';
import { FEATURES, RECORDS, ROLES } from '../../src/runtimes/binary-interface/table.ts';
import { openLibrary } from '../../src/runtimes/shared-library/library-file.ts';
import { foreignDefinition } from '../../src/systems/library/binary/foreign-library.ts';
import { pipedDefinition } from '../../src/systems/library/pipe/piped-library.ts';
import { folder } from '../support/folder.ts';
import { build, has } from '../support/tools.ts';
import { play } from './script.ts';

const adapters = join(import.meta.dirname, 'adapters');
const transcript = readFileSync(join(import.meta.dirname, 'transcript.txt'), 'utf8');

test.each([
  // An event counts if the adapters answer it, because an SDK that drops it gives no answer. `stop` has no answer.
  ['event', EVENTS, /^(stop$|\w+(?=.*\n ))/gm],
  ['effect', EFFECTS, /^ {2}(?!name|feature|status)(\w+)/gm],
  ['record', RECORDS, /^ {4}(\w+)/gm],
  ['feature', FEATURES, /^ {2}feature (.+)/gm],
  ['role', ROLES, /^ {2}status .*role: "(\w+)"/gm],
])('the transcript has every %s of the table', (_, rows, pattern) => {
  const found = new Set([...transcript.matchAll(pattern)].map(([, name]) => name));
  expect(found).toEqual(new Set(Object.keys(rows)));
});

async function transcriptOf(file: string): Promise<string> {
  return play(foreignDefinition(await openLibrary(file)), (text) => new TextEncoder().encode(text));
}

test.runIf(has('cc'))('the C header conforms', async () => {
  const file = join(folder(), 'adapter.so');
  const flags = ['-std=c99', '-pedantic', '-Wall', '-Wextra', '-Werror', '-shared', '-fPIC', '-I../../../../sdk/c'];
  build('cc', [...flags, '-o', file, 'adapter.c'], { cwd: join(adapters, 'c') });
  expect(await transcriptOf(file)).toBe(transcript);
});

test.runIf(has('go', 'cc'))('the Go package conforms as a shared library', async () => {
  const file = join(folder(), 'adapter.so');
  build('go', ['build', '-buildvcs=false', '-buildmode=c-shared', '-o', file, '.'], { cwd: join(adapters, 'go') });
  expect(await transcriptOf(file)).toBe(transcript);
});

test.runIf(has('go'))('the Go package conforms as a program for WebAssembly', async () => {
  const file = join(folder(), 'adapter.wasm');
  const env = { GOOS: 'js', GOARCH: 'wasm' };
  build('go', ['build', '-buildvcs=false', '-o', file, '.'], { cwd: join(adapters, 'go'), env });
  const expected = transcript
    // Each node is a process. The simulator ends it without an event, and wakes only its timers.
    .replace('  note "stopped 1"\n', '')
    .replace('  note "awake"\n', '')
    // Only the goroutine waits for the write, and the node continues.
    .replace('  writeAndWait\n', '  write with a callback\n');
  expect(await transcriptOf(file)).toBe(expected);
});

test.runIf(has('cargo'))('the Rust crate conforms', async () => {
  const target = folder();
  const env = { CARGO_TARGET_DIR: target, RUSTFLAGS: '--deny warnings' };
  build('cargo', ['build', '--offline', '--locked'], { cwd: join(adapters, 'rust'), env });
  const file = join(target, 'debug', `libconformance.${process.platform === 'darwin' ? 'dylib' : 'so'}`);
  expect(await transcriptOf(file)).toBe(transcript);
});

test('the lines of JSON conform', () => {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  const library = pipedDefinition(`node '${join(adapters, 'pipe/adapter.mjs')}'`, end.signal);
  // Without an SDK, a program brings its own generator of random numbers.
  expect(play(library, (text) => text)).toBe(transcript.replace(/^ {2}note "random .*\n/gm, ''));
});
