// Connects the Raft of examples/libraries/javascript by lines of JSON. The argument selects what the program does
// wrong, in clusters of five nodes, when one of them becomes a candidate.

import { createInterface } from 'node:readline';
import { Node } from '../../../../examples/libraries/javascript/raft.js';

const [, , mistake = 'none'] = process.argv;

/** What the program does instead of giving its answer. */
const MISTAKES = {
  none: print,
  exit: () => {
    process.stderr.write('\x1B[31mout of ideas\n');
    process.exit(7);
  },
  text: () => {
    process.stdout.write('\x1B[31mhello\n');
  },
  long: () => {
    process.stdout.write('x'.repeat(65 << 20));
  },
  unknown: (answer) => {
    print({ ...answer, colour: 'red' });
  },
  type: (answer) => {
    print({ ...answer, do: [{ type: 'apply', index: '1', data: null }] });
  },
  chatter: (answer) => {
    process.stderr.write('x'.repeat(1 << 20));
    print(answer);
  },
  silence: () => undefined,
};

class Host {
  constructor({ id, voters, settings, disk, seed, random }) {
    Object.assign(this, { id, voters, settings, disk, requests: [], callbacks: [] });
    let state = seed;
    this.random =
      seed === null
        ? () => random
        : () => {
            state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
            return state / 2 ** 32;
          };
  }

  write(records, done) {
    this.requests.push({ type: 'write', records, id: this.callbacks.push(done) });
  }

  writeAndWait(records) {
    this.requests.push({ type: 'writeAndWait', records });
  }

  send(to, body, about) {
    this.requests.push({ type: 'send', to, body, about });
  }

  apply(index, data) {
    this.requests.push({ type: 'apply', index, data });
  }
}

const nodes = new Map();

function handle(event) {
  if (event.event === 'start') {
    const host = new Host(event);
    nodes.set(event.node, { host, raft: new Node(host) });
  }
  const { host, raft } = nodes.get(event.node);
  switch (event.event) {
    case 'tick':
      raft.tick();
      break;
    case 'campaign':
      raft.campaign();
      break;
    case 'receive':
      raft.receive(event.from, event.body);
      break;
    case 'propose':
      raft.propose(event.data);
      break;
    case 'stored':
      host.callbacks[event.id - 1]?.();
  }
  const status = raft.status();
  const answer = { status, do: host.requests.splice(0) };
  if (status.role === 'candidate' && host.voters.length === 5) MISTAKES[mistake](answer);
  else print(answer);
}

function print(answer) {
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}

for await (const line of createInterface({ input: process.stdin })) {
  const event = JSON.parse(line);
  if (event.event === 'describe') {
    print({ name: 'piped-raft', features: ['campaign'], fixed: { preVote: false, checkQuorum: false } });
  } else if (event.event === 'stop') print({});
  else handle(event);
}
