// A counter in the service seq-kv. Each node has a key with the sum of its own additions.
import { KeyValueStore, Node } from './node.mjs';

const node = new Node();
const store = new KeyValueStore(node, 'seq-kv');
const started = Date.now();
const nothing = { total: 0, addition: null };
let own = nothing;
let count = 0;
let lastAddition = Promise.resolve();

const unique = () => `${node.id}/${started}/${Math.random()}/${count++}`;

node.handle('add', async ({ delta }) => {
  // One addition after another.
  lastAddition = lastAddition.then(() => add(delta));
  await lastAddition;
  return { type: 'add_ok' };
});

/** The name of the addition shows whether a request without an answer took effect. */
async function add(delta) {
  const addition = unique();
  while (own.addition !== addition) {
    const next = { total: own.total + delta, addition };
    try {
      own = (await store.compareAndSet(node.id, own, next)) ? next : await store.read(node.id, nothing);
    } catch (error) {
      console.error(`${addition}: ${error.message}`);
    }
  }
}

node.handle('read', async () => {
  // Reads after a write return at least the state that the write found.
  await store.write('last-read', unique());
  const parts = await Promise.all(node.nodeIds.map((id) => store.read(id, nothing)));
  return { type: 'read_ok', value: parts.reduce((sum, { total }) => sum + total, 0) };
});

await node.run();
