import { expect, test } from 'vitest';
import { Processes } from '../../../src/campaign/workers/processes.ts';

test('a task that waits for a process fails when the processes are ended', async () => {
  const processes = new Processes(0);
  const waiting = processes.run(null, { name: 'workOnSeeds', signal: new AbortController().signal });
  await processes.destroy();
  await expect(waiting).rejects.toThrow('the processes have been ended');
});
