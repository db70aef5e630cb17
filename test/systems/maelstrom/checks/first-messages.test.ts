// What a node receives before it has answered "init" and "topology".
import { expect, test } from 'vitest';
import { runMaelstrom, systemWith } from '../../../support/maelstrom.ts';

/** A broadcast that exits if it has to pass a message on before it knows its neighbours. */
const BROADCAST = `
  const seen = new Set(); let neighbours;
  on.topology = ({ topology }) => { neighbours = topology[id]; };
  on.hello = () => {};
  on.read = () => ({ messages: [...seen] });
  on.broadcast = ({ message }) => {
    if (neighbours === undefined) process.exit(1);
    if (!seen.has(message)) for (const node of neighbours) rpc(node, { type: 'broadcast', message });
    seen.add(message);
  };
  const greet = () => Promise.all(others.map((node) => rpc(node, { type: 'hello' })));`;

test.each([
  ['a service', 'on.init = async () => { await rpc("seq-kv", { type: "write", key: "x", value: 0 }); };'],
  ['itself', 'on.init = async () => { await rpc(id, { type: "hello" }); };'],
  ['nodes that have started', 'on.init = async () => { if (id === "n0") await greet(); };'],
  ['nodes that wait for it too', 'on.init = async () => { await greet(); };'],
  ['other nodes in "topology"', 'on.topology = async ({ topology }) => { await greet(); neighbours = topology[id]; };'],
  [
    'a message of a node that starts',
    'const greeted = new Promise((resolve) => { on.hello = resolve; }); ' +
      'on.init = async () => { await (id === "n0" ? greet() : greeted); };',
  ],
])('a node that starts can wait for %s', async (_name, code) => {
  const { violations, goals } = runMaelstrom(await systemWith(BROADCAST + code), { workload: 'broadcast', seed: 1 });
  expect(violations).toEqual([]);
  expect(goals['a client received broadcast_ok']).toBeGreaterThan(20);
});

test('a node that starts slowly receives neither client requests nor the messages that they cause', async () => {
  const system = await systemWith(
    `${BROADCAST} on.init = async () => { if (id === "n0") { await greet(); await sleep(2000); } };`,
  );
  expect(runMaelstrom(system, { workload: 'broadcast', seed: 1 }).violations).toEqual([]);
});
