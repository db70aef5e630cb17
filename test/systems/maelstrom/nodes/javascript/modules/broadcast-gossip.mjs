// Collects messages, and sends each other node those that it has not confirmed yet.
import { Node, sleep } from './node.mjs';

const messages = new Set();
/** For each other node, the messages that it may not have. */
const missing = new Map();

const node = new Node()
  .handle('topology', async () => ({ type: 'topology_ok' }))
  .handle('broadcast', async ({ message }) => {
    learn([message]);
    return { type: 'broadcast_ok' };
  })
  .handle('gossip', async ({ messages: batch }, src) => {
    learn(batch, src);
    return { type: 'gossip_ok' };
  })
  .handle('read', async () => ({ type: 'read_ok', messages: Array.from(messages) }));

function learn(batch, from) {
  const news = batch.filter((message) => !messages.has(message));
  for (const message of news) messages.add(message);
  for (const other of node.others) {
    if (other === from) continue;
    if (!missing.has(other)) missing.set(other, new Set());
    for (const message of news) missing.get(other).add(message);
  }
}

async function gossip() {
  for (;;) {
    await sleep(100);
    await Promise.allSettled(
      [...missing].map(async ([other, wanted]) => {
        if (wanted.size === 0) return;
        const batch = [...wanted];
        await node.rpc(other, { type: 'gossip', messages: batch }, 400);
        for (const message of batch) wanted.delete(message);
      }),
    );
  }
}

gossip();
await node.run();
