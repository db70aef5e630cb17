// Each program here makes one mistake, and a checker says which.
import { describe, expect, test } from 'vitest';
import type { Violation } from '../../../src/facts/checker.ts';
import type { WorkloadName } from '../../../src/systems/maelstrom/workloads/workload-names.ts';
import { WORKLOADS } from '../../../src/systems/maelstrom/workloads/workloads.ts';
import { written } from '../../support/javascript-program.ts';
import { runMaelstrom, systemOf } from '../../support/maelstrom.ts';

/** A node that answers "init" and "topology". `handle` is the body of a function that handles all other messages. */
const nodeWith = (handle: string): string => `
  let id; let others; const seen = []; const store = new Map(); let count = 0;
  const print = (dest, body) => { console.log(JSON.stringify({ src: id, dest, body })); };
  const handle = (src, body, reply) => { ${handle} };
  require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, body } = JSON.parse(line);
    const reply = (rest) => { print(src, { in_reply_to: body.msg_id, ...rest }); };
    if (body.type === 'init') { id = body.node_id; others = body.node_ids.filter((other) => other !== id); }
    if (body.type === 'init' || body.type === 'topology') reply({ type: body.type + '_ok' });
    else handle(src, body, reply);
  });`;

/** The violations of the first seed that has any. */
async function violationsOf(code: string, workload: WorkloadName): Promise<readonly Violation[]> {
  const system = await systemOf(written({ 'node.cjs': code }));
  for (let seed = 1; seed <= 5; seed++) {
    const { violations } = runMaelstrom(system, { workload, seed });
    if (violations.length > 0) return violations;
  }
  return [];
}

describe('a program that breaks the protocol gets a message that says what to change', () => {
  test.each([
    [
      'prints notes to standard output',
      'console.log("got " + body.type);',
      'not-json',
      /^At \d+\.\d+ ms, n\d printed a line that is not JSON: "got echo".*standard error/,
    ],
    [
      'leaves out the destination',
      'console.log(JSON.stringify({ src: id, body }));',
      'malformed-message',
      /without its destination.*"src":"n\d"/s,
    ],
    [
      'answers without in_reply_to',
      'print(src, { type: "echo_ok", echo: body.echo });',
      'malformed-reply',
      /without in_reply_to/,
    ],
    [
      'answers with the wrong type',
      'reply({ type: "echo" });',
      'malformed-reply',
      /clients of echo expect echo_ok or error/,
    ],
    ['leaves out a member', 'reply({ type: "echo_ok" });', 'malformed-reply', /must answer with "echo" in echo_ok/],
    [
      'answers a request that nobody sent',
      'reply({ type: "echo_ok", echo: 1, in_reply_to: 4711 });',
      'unasked-reply',
      /^At [\d.]+ ms, n\d answered a request that nobody sent: {"src".*4711/,
    ],
    [
      'answers another client',
      'print("c1", { type: "echo_ok", echo: body.echo, in_reply_to: body.msg_id });',
      'unasked-reply',
      /Copy src of the request/,
    ],
    [
      'calls a node that does not exist',
      'print("n9", body);',
      'unknown-destination',
      /"n9", which does not exist; the nodes are n0, n1, n2, n3, n4/,
    ],
    [
      'has another name than its own',
      'console.log(JSON.stringify({ src: "me", dest: src, body }));',
      'wrong-source',
      /from "me", but its own name is n\d/,
    ],
    ['exits', 'console.error("no more"); process.exit(3);', 'exited', /n\d exited with code 3/],
    ['throws an error', 'throw new TypeError("oops");', 'exited', /exited with code 1/],
  ])('it %s', async (_name, handle, clause, message) => {
    const [violation] = await violationsOf(nodeWith(handle), 'echo');
    expect(violation).toMatchObject({ checker: 'protocol', class: 'outcome', clause });
    expect(violation?.message).toMatch(message);
  });

  test('it answers with the type that belongs to another request', async () => {
    const [violation] = await violationsOf(nodeWith('reply({ type: "read_ok", messages: [] });'), 'broadcast');
    expect(violation).toMatchObject({ checker: 'protocol', clause: 'malformed-reply' });
    expect(violation?.message).toMatch(/must answer "broadcast" with "broadcast_ok" or "error", but printed .*read_ok/);
  });

  test('the last lines of its error output are shown when it ends, even if they are older', async () => {
    const [violation] = await violationsOf(
      nodeWith('console.error("no more"); setTimeout(() => process.exit(3), 20);'),
      'echo',
    );
    expect(violation?.evidence).toEqual(['It had printed:', 'no more']);
  });

  test('the reason of a panic is shown however deep its stack is, and missing lines are marked', async () => {
    const handle =
      'console.error("note\\n' +
      'panic: oops"); for (let i = 1; i <= 100; i++) console.error("frame " + i); process.exit(2);';
    const [violation] = await violationsOf(nodeWith(handle), 'echo');
    expect(violation?.evidence?.join('|')).toMatch(
      new RegExp(
        String.raw`^It had printed:\|… 1 line not shown\|panic: oops\|frame 1\|.*frame 11\|` +
          String.raw`… 74 lines not shown\|frame 86\|.*frame 100$`,
      ),
    );
  });

  test('it prints in an endless loop', async () => {
    const [violation] = await violationsOf(
      nodeWith('for (const text = "x".repeat(1e6);;) console.error(text);'),
      'echo',
    );
    expect(violation).toMatchObject({ checker: 'protocol', class: 'outcome' });
    expect([violation?.message, ...(violation?.evidence ?? [])].join('\n')).toMatch(
      /printed more than 16 MiB without waiting for anything/,
    );
  });

  test('it never answers', async () => {
    const violations = await violationsOf(nodeWith(''), 'echo');
    expect(violations.map(({ checker, clause }) => [checker, clause])).toEqual([['answers', 'no-answer']]);
    expect(violations[0]?.message).toMatch(
      /^n0 did not answer in time\. A client repeated {"type":"echo".* from 10000\.000 ms to \d+/,
    );
  });

  test('it never answers "init"', async () => {
    const [violation] = await violationsOf('process.stdin.resume();', 'echo');
    expect(violation?.evidence).toEqual([expect.stringMatching(/^n0: has not answered "init".*flush the output/)]);
  });

  test('it does not end its lines', async () => {
    const [violation] = await violationsOf(nodeWith('').replace('console.log', 'process.stdout.write'), 'echo');
    expect(violation?.evidence?.[0]).toMatch(/has printed no line break after .*init_ok/);
  });

  test('it answers each read with "key does not exist"', async () => {
    const [violation] = await violationsOf(
      nodeWith('reply(body.type === "add" ? { type: "add_ok" } : { type: "error", code: 20 });'),
      'g-set',
    );
    expect(violation).toMatchObject({
      clause: 'no-answer',
      evidence: [expect.stringMatching(/Its last answer: .*"code":20/)],
    });
  });

  test('it does not support one of the requests', async () => {
    const handle = 'reply(body.type === "add" ? { type: "error", code: 10 } : { type: "read_ok", value: 0 });';
    const [violation] = await violationsOf(nodeWith(handle), 'g-counter');
    expect(violation?.message).toMatch(/^No node supports "add"/);
  });

  test.each([
    ['{ 0: [7] }', 'malformed-reply'],
    ['{}', 'nothing-polled'],
  ])('it answers each poll with %s', async (logs, clause) => {
    const handle = `reply({ type: body.type + "_ok", offset: body.msg, msgs: ${logs}, offsets: {} });`;
    expect(await violationsOf(nodeWith(handle), 'kafka')).toMatchObject([{ clause }]);
  });
});

describe('a program with a wrong result is found by the checker of its workload', () => {
  test.each<readonly [WorkloadName, string, string]>([
    ['echo', 'reply({ type: "echo_ok", echo: String(body.echo).toUpperCase() });', 'wrong-reply'],
    ['unique-ids', 'reply({ type: "generate_ok", id: ++count });', 'duplicate'],
    [
      'broadcast',
      'if (body.type === "broadcast") seen.push(body.message); reply({ type: body.type + "_ok", messages: seen });',
      'lost',
    ],
    [
      'g-set',
      'if (body.type === "add") seen.push(body.element); reply({ type: body.type + "_ok", value: seen });',
      'lost',
    ],
    ['g-counter', 'count += body.delta ?? 0; reply({ type: body.type + "_ok", value: count });', 'impossible-value'],
    ['pn-counter', 'count += body.delta ?? 0; reply({ type: body.type + "_ok", value: count });', 'impossible-value'],
    [
      'lin-kv',
      'if (body.type === "read") reply({ type: "read_ok", value: store.get(body.key) ?? null }); ' +
        'else if (body.type === "cas" && store.get(body.key) !== body.from) reply({ type: "error", code: 22 }); ' +
        'else { store.set(body.key, body.value ?? body.to); reply({ type: body.type + "_ok" }); }',
      'not-linearizable',
    ],
    [
      'txn-rw-register',
      'reply({ type: "txn_ok", txn: body.txn.map(([f, k, v]) => { if (f === "w") store.set(k, v); ' +
        'return [f, k, store.get(k) ?? null]; }) });',
      '',
    ],
    [
      'txn-list-append',
      'reply({ type: "txn_ok", txn: body.txn.map(([f, k, v]) => { const list = store.get(k) ?? []; ' +
        'store.set(k, list); if (f === "r") return [f, k, [...list]]; list.push(v); return [f, k, v]; }) });',
      '',
    ],
    [
      'kafka',
      'if (body.type === "send") reply({ type: "send_ok", offset: count++ }); ' +
        'else reply({ type: body.type + "_ok", msgs: {}, offsets: {} });',
      'inconsistent-offset',
    ],
  ])('%s: each node works alone', async (workload, handle, clause) => {
    const [violation] = await violationsOf(nodeWith(handle), workload);
    expect(violation).toMatchObject({ checker: 'history', class: 'client' });
    if (clause !== '') expect(violation?.clause).toBe(clause);
    expect(violation?.involves?.length ?? 1).toBeGreaterThan(0);
  });
});

describe('a program may answer in any way that Maelstrom accepts', () => {
  test.each<readonly [string, WorkloadName, string]>([
    [
      'null for an empty list',
      'broadcast',
      'if (body.type === "broadcast") seen.push(body.message); reply({ type: ' +
        'body.type + "_ok", messages: seen.length === 0 ? null : seen });',
    ],
    [
      '"key does not exist" for a counter that nobody has changed',
      'g-counter',
      'count += body.delta ?? 0; reply(body.type === "read" && count === 0 ? { type: "error", code: ' +
        '20 } : { type: body.type + "_ok", value: count });',
    ],
    [
      'after it has called a service whose name it computes',
      'echo',
      'if (body.type === "echo") { print(["lin", "tso"].join("-"), { type: "ts", msg_id: ' +
        '1 }); reply({ type: "echo_ok", echo: body.echo }); }',
    ],
    [
      'a second answer of another type',
      'g-counter',
      'count += body.delta ?? 0; if (body.type === "add") reply({ type: ' +
        '"add_ok" }); reply({ type: "read_ok", value: count });',
    ],
    [
      'an element of a set twice',
      'g-set',
      'if (body.type === "add") seen.push(body.element, body.element); ' +
        'reply({ type: body.type + "_ok", value: seen });',
    ],
    [
      '0 for a register that nobody wrote',
      'txn-rw-register',
      'reply({ type: "txn_ok", txn: body.txn.map(([f, k, v]) => { if (f === "w") store.set(k, v); ' +
        'return [f, k, store.get(k) ?? 0]; }) });',
    ],
    [
      'null for a log without new messages',
      'kafka',
      `
      const logs = (of) =>
        Object.fromEntries(Object.entries(body.offsets).map(([key, offset]) =>
          [key, of(store.get(key) ?? [], offset)]));
      if (body.type === "send") {
        const log = store.get(body.key) ?? [];
        store.set(body.key, log);
        reply({ type: "send_ok", offset: log.push(body.msg) - 1 });
      }
      else if (body.type === "poll") reply({ type: "poll_ok", msgs: logs((log, from) =>
        log.length <= from ? null : log.slice(from).map((msg, i) => [from + i, msg])) });
      else reply({ type: body.type + "_ok", offsets: {} });`,
    ],
  ])('%s', async (_name, workload, handle) => {
    const system = await systemOf(written({ 'node.cjs': nodeWith(handle) }));
    for (let seed = 1; seed <= 5; seed++) {
      expect(runMaelstrom(system, { workload, seed, nodes: 1 }).violations).toEqual([]);
    }
  });
});

test('a client of kafka never reads beyond the end of a log, even if programs return 0 for an empty one', () => {
  const client = WORKLOADS.kafka.client(1, { readPpm: 500_000, keys: 1 });
  const next = (type: string): unknown => client.complete?.({ type, offsets: {} })['offsets'];
  expect(next('commit_offsets')).toEqual({});
  client.answered?.(
    { type: 'list_committed_offsets', keys: ['0'] },
    { type: 'list_committed_offsets_ok', offsets: { 0: 0 } },
  );
  expect(next('poll')).toEqual({ 0: 0 });
  client.answered?.(
    { type: 'poll', offsets: { 0: 0 } },
    {
      type: 'poll_ok',
      msgs: {
        0: [
          [0, 101],
          [1, 201],
        ],
      },
    },
  );
  expect([next('poll'), next('commit_offsets')]).toEqual([{ 0: 2 }, { 0: 1 }]);
});

test('a program can write to /tmp from the start', async () => {
  const code =
    `require('fs').writeFileSync('/tmp/node.log', ` +
    `'started');${nodeWith('reply({ type: "echo_ok", echo: body.echo });')}`;
  expect(await violationsOf(code, 'echo')).toEqual([]);
});
