// `check-adapter`: what it prints, and when.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ended, folder, root, start, whitewater } from '../program.ts';

test('check-adapter prints the result of a check before the next one ends', async () => {
  const child = start('check-adapter', '--system', 'examples/libraries/javascript/raft.js');
  child.stdout?.once('data', () => {
    child.kill('SIGKILL');
  });
  const { stdout } = await ended(child);
  expect(stdout).toMatch(/^ok {5}a cluster without faults elects a leader and answers its clients\n/);
  expect(stdout).not.toContain('The adapter passed');
});

test('--seeds decides how many seeds each check runs', async () => {
  const file = join(folder(), 'counted.js');
  const example = JSON.stringify(join(root, 'examples/libraries/javascript/raft.js'));
  writeFileSync(
    file,
    `import { system as library } from ${example};
    const nodes = (...args) => (console.error('a plan is drawn'), library.swarm.nodes(...args));
    export const system = { ...library, swarm: { ...library.swarm, nodes } };`,
  );
  const plans = async (seeds: string): Promise<number> => {
    const { code, stderr } = await ended(start('check-adapter', '--system', file, '--seeds', seeds));
    expect(code).toBe(0);
    return stderr.split('a plan is drawn').length - 1;
  };
  expect(await plans('2')).toBeGreaterThan(await plans('1'));
});

test('check-adapter refuses systems that are no libraries', async () => {
  const { code, stdout, stderr } = await whitewater('check-adapter', '--system', 'raft');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  expect(stderr).toContain('--system raft: raft has no adapter to check: check-adapter is for Raft libraries');
});
