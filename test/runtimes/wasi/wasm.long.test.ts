// WebAssembly modules that were built from fixtures/waiting-node.c with clang, as users of the command line see them.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { caseNames, folder, root, spawned } from '../../cli/program.ts';
import { build, has } from '../../support/tools.ts';

/** Builds a module from C code, and returns its path. */
function built(source: string, ...options: readonly string[]): string {
  const file = join(folder(), 'library.wasm');
  const words = [
    '--target=wasm32-wasi',
    '-mexec-model=reactor',
    '-I',
    join(root, 'sdk/c'),
    ...options,
    '-o',
    file,
    '-x',
    'c',
    '-',
  ];
  build('clang', words, { input: source });
  return file;
}

/** In clusters of five nodes, the first node makes this mistake: C code, in which `host` is its host. */
function mistaken(mistake: string): string {
  return built(`#include "${join(root, 'test/runtimes/shared-library/waiting-node.c')}"`, `-DMISTAKE=${mistake}`);
}

describe.runIf(has('clang for WASI'))('with clang for WASI,', () => {
  test.each([
    [
      'aborts',
      String.raw`fputs("out of\nideas\n", stderr), abort()`,
      'LibraryFailure',
      'its code stopped (unreachable): out of | ideas',
    ],
    ['ends itself', 'exit(7)', 'LibraryFailure', 'it ended itself with exit code 7'],
    ['reports that it failed', 'ww_fail(host, "out of ideas")', 'LibraryFailure', 'out of ideas'],
    [
      'uses up its memory',
      'while (malloc(1 << 24) != NULL) continue; abort()',
      'LibraryFailure',
      'its code stopped (unreachable)',
    ],
    ['never returns', 'for (;;) {}', 'LibraryOverrun', 'its process did not return for 10 seconds'],
  ])('a module that %s has a violation that names the event', async (_, mistake, error, reason) => {
    const { code, replay } = await spawned(
      'replay',
      '--system',
      mistaken(mistake),
      '--seed',
      '0',
      '--nodes',
      '5',
      '--json',
    );
    expect({ code, ...replay.violation }).toMatchObject({ code: 1, signature: `no-exception/node-threw[${error}]` });
    expect(replay.violation?.message).toBe(`Node 1 threw ${error}: waiting, event tick: ${reason}`);
  });

  test('a campaign finds a module that aborts, and saves its cases', async () => {
    const out = folder();
    const { code, campaign } = await spawned(
      'campaign',
      '--system',
      mistaken('abort()'),
      '--seeds',
      '4',
      '--shrink-attempts',
      '0',
      '--out',
      out,
      '--json',
    );
    expect({ code, ...campaign }).toMatchObject({ code: 1, seeds: 4, failed: 4, unknown: 0 });
    expect(campaign.signatures.map((each) => each.signature)).toContain('no-exception/node-threw[LibraryFailure]');
    expect(caseNames(out)).toHaveLength(4);
  });

  test('a module gives the same run as the shared library', async () => {
    const source = `#include "${join(root, 'test/runtimes/shared-library/waiting-node.c')}"`;
    const shared = join(folder(), 'library.so');
    build('clang', ['-shared', '-fPIC', '-DMISTAKE=(void)0', '-I', join(root, 'sdk/c'), '-o', shared, '-x', 'c', '-'], {
      input: source,
    });
    const digest = async (file: string) =>
      (await spawned('replay', '--system', file, '--seed', '0', '--json')).replay.digest;
    expect(await digest(mistaken('(void)0'))).toBe(await digest(shared));
  });
});
