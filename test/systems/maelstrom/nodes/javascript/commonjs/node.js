// A small library for nodes, with callbacks.
'use strict';

const readline = require('readline');

const handlers = {};
const callbacks = new Map();
let lastId = 0;

const node = {
  id: null,
  ids: [],

  /** Calls `handler(body, reply, src)` for each request of this type. */
  on(type, handler) {
    handlers[type] = handler;
  },

  send(dest, body) {
    process.stdout.write(`${JSON.stringify({ src: node.id, dest, body })}\n`);
  },

  /** Calls `callback(error, body)` once: with the answer, or with an error after `timeoutMs`. */
  rpc(dest, body, timeoutMs, callback) {
    const id = ++lastId;
    const timer = setTimeout(() => {
      callbacks.delete(id);
      callback(new Error(`no answer from ${dest}`));
    }, timeoutMs);
    callbacks.set(id, (answer) => {
      clearTimeout(timer);
      if (answer.type === 'error') callback(Object.assign(new Error(answer.text), { code: answer.code }));
      else callback(null, answer);
    });
    node.send(dest, { ...body, msg_id: id });
  },

  others() {
    return node.ids.filter((id) => id !== node.id);
  },
};

node.on('init', (body, reply) => {
  node.id = body.node_id;
  node.ids = body.node_ids;
  reply({ type: 'init_ok' });
});

readline
  .createInterface({ input: process.stdin })
  .on('line', (line) => {
    const { src, body } = JSON.parse(line);
    if (body.in_reply_to !== undefined) {
      const callback = callbacks.get(body.in_reply_to);
      callbacks.delete(body.in_reply_to);
      if (callback) callback(body);
      return;
    }
    const reply = (answer) => node.send(src, { ...answer, in_reply_to: body.msg_id });
    const handler = handlers[body.type];
    if (handler) handler(body, reply, src);
    else reply({ type: 'error', code: 10, text: `no handler for ${body.type}` });
  })
  .on('close', () => process.exit(0));

module.exports = node;
