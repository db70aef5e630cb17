// Transactions on registers. All registers are a single value in the service lin-kv. This program needs no library: it
// splits its input into lines itself.
import { stdin, stdout } from 'node:process';

const waiting = new Map();
let nodeId;
let lastId = 0;
let rest = '';

const send = (dest, body) => stdout.write(`${JSON.stringify({ src: nodeId, dest, body })}\n`);

function ask(dest, body) {
  return new Promise((resolve) => {
    lastId += 1;
    waiting.set(lastId, resolve);
    send(dest, { ...body, msg_id: lastId });
  });
}

async function transact(steps) {
  for (;;) {
    const { value: state = { version: 0, registers: {} } } = await ask('lin-kv', { type: 'read', key: 'state' });
    const registers = new Map(Object.entries(state.registers));
    const txn = [];
    for (const [type, key, value] of steps) {
      if (type === 'w') registers.set(String(key), value);
      txn.push([type, key, registers.get(String(key)) ?? null]);
    }
    // The version is different for each state, so that an old state can't be mistaken for a new one.
    const next = { version: state.version + 1, registers: Object.fromEntries(registers) };
    const answer = await ask('lin-kv', {
      type: 'cas',
      key: 'state',
      from: state,
      to: next,
      create_if_not_exists: true,
    });
    if (answer.type === 'cas_ok') return { type: 'txn_ok', txn };
    if (answer.code !== 22) return answer;
  }
}

function receive({ src, body }) {
  if (body.in_reply_to) {
    waiting.get(body.in_reply_to)?.(body);
    waiting.delete(body.in_reply_to);
    return;
  }
  const reply = (answer) => send(src, { ...answer, in_reply_to: body.msg_id });
  if (body.type === 'init') {
    nodeId = body.node_id;
    reply({ type: 'init_ok' });
  } else {
    transact(body.txn).then(reply);
  }
}

stdin.setEncoding('utf8');
stdin.on('data', (chunk) => {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop();
  lines
    .filter((line) => line.trim())
    .map((line) => JSON.parse(line))
    .forEach(receive);
});
