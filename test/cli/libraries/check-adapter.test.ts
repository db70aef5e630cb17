// `check-adapter`: what it prints, and when.
import { expect, test } from 'vitest';
import { ended, start, whitewater } from '../program.ts';

test('check-adapter prints the result of a check before the next one ends', async () => {
  const child = start('check-adapter', '--system', 'examples/libraries/javascript/raft.js');
  child.stdout?.once('data', () => {
    child.kill('SIGKILL');
  });
  const { stdout } = await ended(child);
  expect(stdout).toMatch(/^ok {5}a cluster without faults elects a leader and answers its clients\n/);
  expect(stdout).not.toContain('The adapter passed');
});

test('check-adapter refuses systems that are no libraries', async () => {
  const { code, stdout, stderr } = await whitewater('check-adapter', '--system', 'raft');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain('--system raft: raft has no adapter to check: check-adapter is for Raft libraries');
});
