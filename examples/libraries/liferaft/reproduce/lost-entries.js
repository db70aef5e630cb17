/**
 * Shows without a simulator that liferaft loses committed entries although nothing fails: three nodes, a network that
 * takes a millisecond, and 50 requests. Run it with `node lost-entries.js`.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import Memory from 'memdown';

const addresses = ['1', '2', '3'];
const nodes = new Map();
const committed = new Set();

const copy = (value) => JSON.parse(JSON.stringify(value));

for (const address of addresses) {
  const raft = new Raft(address, {
    Log,
    'adapter': () => new Memory(),
    'heartbeat': '10 ms',
    'election min': '150 ms',
    'election max': '300 ms',
  });
  for (const other of addresses) {
    if (other === address) continue;
    raft.join(other, async (packet, done) => {
      const sent = copy(packet);
      await sleep(1);
      nodes.get(other).emit('data', sent, async (reply) => {
        const answer = await reply;
        await sleep(1);
        if (answer !== undefined) done(undefined, copy(answer));
      });
    });
  }
  raft.on('commit', ({ id }) => {
    committed.add(id);
  });
  raft.on('error', () => {});
  nodes.set(address, raft);
}

const leader = () => [...nodes.values()].find(({ state }) => state === Raft.LEADER);
while (leader() === undefined) await sleep(10);
for (let id = 1; id <= 50; id++) {
  leader()?.command({ id });
  await sleep(3);
}
await sleep(500);

const logs = await Promise.all(Array.from(nodes.values(), ({ log }) => log.getEntriesAfter(0)));
const holders = (id) => logs.filter((entries) => entries.some(({ command }) => command.id === id)).length;
console.log(`committed: ${committed.size} of 50 entries`);
console.log(
  `committed, but missing on a majority: ${[...committed].filter((id) => holders(id) < 2).join(', ') || 'none'}`,
);
process.exit(0);
