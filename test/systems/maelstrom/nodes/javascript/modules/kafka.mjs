// Logs in the service lin-kv. Each log is one list, which is replaced when a message is appended.
import { codes, KeyValueStore, Node, RpcError } from './node.mjs';

const node = new Node();
const store = new KeyValueStore(node, 'lin-kv');
const started = Date.now();
let count = 0;

node.handle('send', async ({ key, msg }) => {
  const id = `${node.id}/${started}/${count++}`;
  for (let attempt = 0; attempt < 20; attempt++) {
    try {
      const log = await store.read(`log ${key}`, []);
      // The answer to an earlier attempt may have been lost.
      const offset = log.findIndex((entry) => entry.id === id);
      if (offset !== -1) return { type: 'send_ok', offset };
      if (await store.compareAndSet(`log ${key}`, log, [...log, { id, msg }])) {
        return { type: 'send_ok', offset: log.length };
      }
    } catch (error) {
      if (error.code !== codes.timeout) throw error;
    }
  }
  throw new RpcError(codes.timeout, 'too many attempts');
});

node.handle('poll', async ({ offsets }) => {
  const logs = await Promise.all(
    Object.entries(offsets).map(async ([key, from]) => {
      const log = await store.read(`log ${key}`, []);
      return [key, log.slice(from, from + 10).map(({ msg }, place) => [from + place, msg])];
    }),
  );
  return { type: 'poll_ok', msgs: Object.fromEntries(logs) };
});

node.handle('commit_offsets', async ({ offsets }) => {
  for (const [key, offset] of Object.entries(offsets)) {
    for (;;) {
      const committed = await store.read(`committed ${key}`, null);
      if (committed !== null && committed >= offset) break;
      if (await store.compareAndSet(`committed ${key}`, committed, offset)) break;
    }
  }
  return { type: 'commit_offsets_ok' };
});

node.handle('list_committed_offsets', async ({ keys }) => {
  const offsets = {};
  for (const key of keys) {
    const committed = await store.read(`committed ${key}`, null);
    if (committed !== null) offsets[key] = committed;
  }
  return { type: 'list_committed_offsets_ok', offsets };
});

await node.run();
