// Programs behind pipes, as users of the command line see them.

import { expect, test } from 'vitest';
import { whitewater } from '../../../cli/program.ts';
import { has } from '../../../support/tools.ts';

/** A seed with few events, because each of them goes through the pipe. */
const SHORT_SEED = '8';

test.runIf(has('python3'))('the Python example passes, and its runs are deterministic', async () => {
  const { code, replay } = await whitewater(
    'replay',
    '--system',
    'pipe:examples/libraries/python/raft.py',
    '--seed',
    SHORT_SEED,
    '--verify',
    '--json',
  );
  expect({ code, ...replay }).toMatchObject({ code: 0, system: 'python-raft', deterministic: true });
});

test('the JavaScript example passes as a program of its own, and its runs are deterministic', async () => {
  const { code, replay } = await whitewater(
    'replay',
    '--system',
    'pipe:node test/systems/library/pipe/piped-raft.mjs',
    '--seed',
    SHORT_SEED,
    '--verify',
    '--json',
  );
  expect({ code, ...replay }).toMatchObject({ code: 0, system: 'piped-raft', deterministic: true });
});

test.each([
  ['a program that does not exist', './no-such-program', /its process ended with exit code 127: .*no-such-program/],
  ['a program that ends at once', 'true', /its process ended with exit code 0/],
  ['a program that fails at once', 'sh -c "echo broken >&2; exit 3"', /its process ended with exit code 3: broken/],
  [
    'a program that does not answer with JSON',
    String.raw`printf "\033[31mhello\n"`,
    /its answer is not JSON: \\x1b\[31mhello/,
  ],
  ['a program that does not describe itself', 'cat', /its answer is wrong at name \(.*\): \{"event":"describe"\}/],
])('%s is refused with the reason', async (_, command, reason) => {
  const { code, stdout, stderr } = await whitewater('replay', '--system', `pipe:${command}`, '--seed', '0');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain(`--system pipe:${command}: the library can't be used: `);
  expect(stderr).toMatch(reason);
});
