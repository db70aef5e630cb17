// A counter that can grow and shrink. Each node knows what each node has added and subtracted.
'use strict';

const node = require('./node');

class GrowingCounter {
  constructor(parts = {}) {
    this.parts = parts;
  }

  add(id, amount) {
    this.parts[id] = (this.parts[id] || 0) + amount;
  }

  merge(parts) {
    for (const [id, amount] of Object.entries(parts)) this.parts[id] = Math.max(this.parts[id] || 0, amount);
  }

  get value() {
    return Object.values(this.parts).reduce((sum, amount) => sum + amount, 0);
  }
}

const added = new GrowingCounter();
const subtracted = new GrowingCounter();

node.on('add', ({ delta }, reply) => {
  if (delta >= 0) added.add(node.id, delta);
  else subtracted.add(node.id, -delta);
  reply({ type: 'add_ok' });
});

node.on('read', (_body, reply) => reply({ type: 'read_ok', value: added.value - subtracted.value }));

node.on('merge', (body) => {
  added.merge(body.added);
  subtracted.merge(body.subtracted);
});

function replicate() {
  for (const other of node.others()) {
    node.send(other, { type: 'merge', added: added.parts, subtracted: subtracted.parts });
  }
  setTimeout(replicate, 150 + Math.random() * 100);
}

replicate();
