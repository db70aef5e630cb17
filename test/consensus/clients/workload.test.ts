import { expect, test } from 'vitest';
import { keyValueWorkload } from '../../../src/consensus/clients/workload.ts';

test.each([1, 3, 10])('at the end of a run with %i keys, clients read all of them', (keys) => {
  const workload = keyValueWorkload({ keys, readPpm: 0 });
  const reads = workload.ok ? workload.value.reads?.(true, 1) : [];
  expect(reads).toMatchObject(Array.from({ length: keys }, (_, i) => ({ type: 'read', key: `k${i}` })));
});
