// Transactions on lists. All lists are a single value in the service lin-kv.
import { KeyValueStore, Node, RpcError, sleep } from './node.mjs';

const node = new Node();
const store = new KeyValueStore(node, 'lin-kv');

function apply(lists, steps) {
  const next = { ...lists };
  const result = steps.map(([type, key, value]) => {
    if (type === 'r') return [type, key, next[key] ?? null];
    next[key] = [...(next[key] ?? []), value];
    return [type, key, value];
  });
  return { next, result };
}

node.handle('txn', async ({ txn }) => {
  for (let attempt = 1; attempt <= 30; attempt++) {
    const lists = await store.read('lists', {});
    const { next, result } = apply(lists, txn);
    const isRead = txn.every(([type]) => type === 'r');
    if (isRead || (await store.compareAndSet('lists', lists, next))) return { type: 'txn_ok', txn: result };
    await sleep(Math.random() * 10 * attempt);
  }
  throw new RpcError(30, 'too many conflicts');
});

await node.run();
