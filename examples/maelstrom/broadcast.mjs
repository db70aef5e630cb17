#!/usr/bin/env node
// A node for Maelstrom's workload broadcast, with a typical mistake: it sends each message only once, so a network
// partition loses messages for ever. docs/guides/maelstrom.md finds the mistake and corrects it.
import { createInterface } from 'node:readline';

let id = '';
let neighbours = [];
const messages = new Set();

const send = (dest, body) => {
  console.log(JSON.stringify({ src: id, dest, body }));
};

function spread(message, from) {
  for (const neighbour of neighbours) if (neighbour !== from) send(neighbour, { type: 'forward', message });
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  const reply = (rest) => {
    send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...rest });
  };
  switch (body.type) {
    case 'init':
      id = body.node_id;
      reply();
      break;
    case 'topology':
      neighbours = body.topology[id];
      reply();
      break;
    case 'read':
      reply({ messages: [...messages] });
      break;
    case 'broadcast':
      reply();
    // It is new here, so the neighbours need it too.
    // falls through
    case 'forward':
      if (messages.has(body.message)) break;
      messages.add(body.message);
      spread(body.message, src);
  }
});
