// Nodes that complete no write fail, but not if a short run or a slow start explains it.
import { expect, test } from 'vitest';
import type { WorkloadName } from '../../../../src/systems/maelstrom/workloads/workload-names.ts';
import { runMaelstrom, systemOf, systemWith } from '../../../support/maelstrom.ts';

const STORE = `
  const store = new Map();
  const fail = (code) => { throw Object.assign(new Error('no'), { code }); };
  on.read = ({ key }) => (store.has(key) ? { value: store.get(key) } : fail(20));
  on.write = ({ key, value }) => { store.set(key, value); };`;

test.each<readonly [WorkloadName, string, string, RegExp]>([
  [
    'broadcast',
    'broadcast',
    'on.read = () => ({ messages: [] }); on.broadcast = () => { throw new Error("oops"); };',
    /Its last answer: .*"code":13,"text":"oops"/,
  ],
  [
    'g-counter',
    'add',
    'on.read = () => ({ value: 0 }); on.add = () => new Promise(() => {});',
    /It has never answered "add"/,
  ],
  ['lin-kv', 'write', `${STORE} on.write = on.cas = () => fail(14);`, /"code":14/],
  ['lin-kv', 'write', `${STORE} on.write = on.cas = () => fail(20);`, /"code":20/],
  ['lin-kv', 'cas', `${STORE} on.cas = () => fail(22);`, /"code":22/],
  ['kafka', 'send', 'on.poll = () => ({ msgs: {} });', /"code":13/],
  [
    'txn-rw-register',
    'txn',
    `${STORE} on.txn = ({ txn }) => (txn.every(([f]) => f === "r") ? { txn } : fail(30));`,
    /"code":30/,
  ],
])('%s: a node fails if "%s" never succeeds, and its answer is shown', async (workload, type, code, answer) => {
  const { violations } = runMaelstrom(await systemWith(code), { workload, seed: 1, nodes: 1 });
  expect(violations).toMatchObject([
    { checker: 'answers', clause: 'no-write', evidence: [expect.stringMatching(answer)] },
  ]);
  expect(violations[0]?.message).toContain(`No node could complete "${type}"`);
});

test.each<readonly [WorkloadName, string]>([
  [
    'g-counter',
    'let sum = 0; on.read = () => ({ value: sum }); on.add = async ({ delta }) => { await ready; sum += delta; };',
  ],
  [
    'g-set',
    'const all = new Set(); on.read = () => ({ value: [...all] }); ' +
      'on.add = async ({ element }) => { await ready; all.add(element); };',
  ],
])(
  '%s: a node passes if writes only succeed after the time of the clients, and the last one is repeated',
  async (workload, code) => {
    const system = await systemWith(`const ready = sleep(16_000); ${code}`);
    for (const seed of [1, 2, 3]) {
      expect(runMaelstrom(system, { workload, seed, nodes: 1 })).toMatchObject({ verdict: 'passed', violations: [] });
    }
  },
);

test.each<readonly [WorkloadName, string]>([
  ['broadcast', 'commonjs/broadcast.js'],
  ['pn-counter', 'commonjs/pn-counter.js'],
  ['lin-kv', 'modules/lin-kv.mjs'],
  ['kafka', 'modules/kafka.mjs'],
  ['txn-list-append', 'modules/txn-list-append.mjs'],
  ['txn-rw-register', 'modules/txn-rw-register.mjs'],
])('%s: correct nodes pass runs that end before a write has succeeded', async (workload, file) => {
  const system = await systemOf(`test/systems/maelstrom/nodes/javascript/${file}`);
  const slow = { minUs: 100_000, medianUs: 200_000, tailPpm: 0, maxUs: 400_000 };
  for (const seed of [1, 2, 3]) {
    const outcome = runMaelstrom(system, {
      workload,
      seed,
      nodes: 3,
      fixed: { phases: { chaosUs: 300_000 }, workload: { latency: slow } },
    });
    expect(outcome).toMatchObject({ verdict: 'passed', violations: [] });
  }
});

test('the last requests go to the next node after an error code of the program', async () => {
  const system = await systemWith(`${STORE}
    on.cas = ({ key, from, to }) => (store.get(key) === from ? on.write({ key, value: to }) : fail(22));
    const own = { ...on };
    for (const type of ['read', 'write', 'cas']) on[type] = (body) => (id === 'n2' ? own[type](body) : fail(1000));`);
  expect(runMaelstrom(system, { workload: 'lin-kv', seed: 1, nodes: 3 }).violations).toEqual([]);
});

test('a node whose writes only succeed after the client has given up is not blamed', async () => {
  const system = await systemWith(
    'let sum = 0; on.read = () => ({ value: sum }); ' +
      'on.add = async ({ delta }) => { await sleep(3000); sum += delta; };',
  );
  const outcome = runMaelstrom(system, {
    workload: 'g-counter',
    seed: 1,
    nodes: 25,
    fixed: { workload: { timeoutUs: 1_000_000 } },
  });
  expect(outcome).toMatchObject({
    verdict: 'unknown',
    violations: [],
    unknown: expect.stringContaining('only after the client had given up') as string,
  });
});
