// Shared libraries that fail, as users of the command line see them. The libraries are built from
// fixtures/waiting-node.c.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { caseNames, folder, root, spawned } from '../../cli/program.ts';
import { build, has } from '../../support/tools.ts';

/** Builds a library from C code, and returns its path. */
function built(source: string, ...options: readonly string[]): string {
  const file = join(folder(), 'library.so');
  const headers = join(root, 'sdk/c');
  build('cc', ['-shared', '-fPIC', '-I', headers, ...options, '-o', file, '-x', 'c', '-'], { input: source });
  return file;
}

/** In clusters of five nodes, the first node makes this mistake: C code, in which `host` is its host. */
function mistaken(mistake: string): string {
  return built(`#include "${join(root, 'test/runtimes/shared-library/waiting-node.c')}"`, `-DMISTAKE=${mistake}`);
}

test('a file that is missing or no library is refused', async () => {
  const missing = await spawned('replay', '--system', './no-such-library.so', '--seed', '0');
  expect(missing).toMatchObject({
    code: 2,
    stderr: 'whitewater: --system ./no-such-library.so: there is no such file\n',
  });
  const text = join(folder(), 'text.so');
  writeFileSync(text, 'This is a text.\n');
  const refused = await spawned('replay', '--system', text, '--seed', '0');
  expect(refused.code).toBe(2);
  expect(refused.stderr).toContain(`--system ${text}: the library can't be used: `);
});

describe.runIf(has('cc'))('with a C compiler (cc),', () => {
  test.each([
    ['without the function', 'int other(void) { return 0; }', 'it does not export the function whitewater_call'],
    [
      'with an undefined symbol',
      'int absent(void); int whitewater_call(void) { return absent(); }',
      'undefined symbol: absent',
    ],
    [
      'that crashes at once',
      '#include <stdlib.h>\nint whitewater_call(void) { abort(); }',
      'its process was ended by SIGABRT',
    ],
    [
      'that does not describe itself',
      'int whitewater_call(void) { return 0; }',
      'its answer ends after 0 bytes, in the middle of a value',
    ],
  ])('a library %s is refused', async (_, source, reason) => {
    const file = built(source);
    const { code, stderr } = await spawned('replay', '--system', file, '--seed', '0');
    expect(code).toBe(2);
    expect(stderr).toContain(`--system ${file}: the library can't be used: `);
    expect(stderr).toContain(reason);
  });

  test.each([
    ['crashes', '*(volatile int *)0 = 1', 'LibraryFailure', 'its process was ended by SIGSEGV'],
    [
      'ends its process',
      String.raw`fputs("out of\nideas\n", stderr), exit(7)`,
      'LibraryFailure',
      'its process ended with exit code 7: out of | ideas',
    ],
    ['reports that it failed', 'ww_fail(host, "out of ideas")', 'LibraryFailure', 'out of ideas'],
    ['never returns', 'for (;;) {}', 'LibraryOverrun', 'its process did not return for 10 seconds'],
    [
      'gives a truncated answer',
      'ww_put_state(host, 1, 0, 0); ww_out.length -= 2',
      'WireError',
      'in the middle of a value',
    ],
    [
      'gives an endless answer',
      'for (int i = 0; i < 257; i++) ww_add(&ww_out, ww_allocate(1, 1 << 20), 1 << 20)',
      'LibraryFailure',
      'its answer is longer than 256 MB',
    ],
    [
      'leaves a gap in its log',
      'ww_put_entry(host, 7, 1, "", 0); ww_write(host, 0)',
      'ContractError',
      'it wrote entry 7 to a log with the entries 1 to 0',
    ],
    [
      'confirms a read that nobody requested',
      'ww_confirm_read(host, 99, 0)',
      'ContractError',
      'it confirmed the read 99, which node 1 was never asked for',
    ],
    [
      'writes to an unknown node',
      'ww_send(host, 42, &(ww_about){ .type = WW_OTHER }, "", 0)',
      'ContractError',
      'it sent a message to node 42, but the others are 2, 3, 4, 5',
    ],
  ])('a library that %s has a violation that names the event', async (_, mistake, error, reason) => {
    const { code, stderr, replay } = await spawned(
      'replay',
      '--system',
      mistaken(mistake),
      '--seed',
      '0',
      '--nodes',
      '5',
      '--json',
    );
    expect({ code, stderr, ...replay.violation }).toMatchObject({
      code: 1,
      signature: `no-exception/node-threw[${error}]`,
    });
    expect(replay.violation?.message).toContain(`Node 1 threw ${error}: waiting, event tick: `);
    expect(replay.violation?.message).toContain(reason);
  });

  test('control characters from a library are escaped', async () => {
    const { stdout } = await spawned(
      'replay',
      '--system',
      mistaken(String.raw`ww_fail(host, "\033[31mred")`),
      '--seed',
      '0',
      '--nodes',
      '5',
    );
    expect(stdout).toContain(String.raw`waiting, event tick: \x1b[31mred`);
  });

  test('a library that uses up the memory is ended in time', async () => {
    const file = mistaken('for (;;) memset(malloc(1 << 24), 1, 1 << 24)');
    const { replay } = await spawned('replay', '--system', file, '--seed', '0', '--nodes', '5', '--json');
    expect(replay.violation?.message).toMatch(
      /its process (used more than 4096 MB of memory|did not return for 10 seconds)$/,
    );
  });

  test('what a library prints does not reach the terminal', async () => {
    const file = mistaken(String.raw`puts("\033[31mhello"), fflush(stdout)`);
    const { stdout, stderr } = await spawned(
      'campaign',
      '--system',
      file,
      '--seeds',
      '2',
      '--nodes',
      '5',
      '--shrink-attempts',
      '0',
      '--out',
      folder(),
    );
    expect(stdout).toMatch(/^VIOLATED/);
    expect(stdout + stderr).not.toContain('hello');
  });

  test('a campaign warns once that workers fail while it shrinks a crash', async () => {
    const { stderr } = await spawned(
      'campaign',
      '--system',
      mistaken('abort()'),
      '--seeds',
      '1',
      '--nodes',
      '5',
      '--shrink-attempts',
      '20',
      '--out',
      folder(),
    );
    expect(stderr.match(/a worker thread failed on a batch of cases/g)).toHaveLength(1);
  });

  test.each([
    ['abort()', 'LibraryFailure'],
    ['for (;;) {}', 'LibraryOverrun'],
  ])('a campaign saves a case for %s, and continues', async (mistake, error) => {
    const out = folder();
    const { code, campaign } = await spawned(
      'campaign',
      '--system',
      mistaken(mistake),
      '--seeds',
      '4',
      '--shrink-attempts',
      '0',
      '--out',
      out,
      '--json',
    );
    expect({ code, ...campaign }).toMatchObject({ code: 1, seeds: 4, failed: 4, unknown: 0 });
    const signature = `no-exception/node-threw[${error}]`;
    // The other seeds have fewer nodes, which wait for ever.
    expect(campaign.signatures.map((each) => each.signature).sort()).toEqual([
      signature,
      'stands-for-election/nobody-stands[silence]',
    ]);
    expect(caseNames(out)).toHaveLength(4);
  });
});
