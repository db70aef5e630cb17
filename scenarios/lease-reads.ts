/**
 * A leader answers reads without asking other nodes, because it has a lease.
 *
 * Nodes that hear from a leader neither start an election nor vote for at least the shortest election
 * timeout. So for this time after a majority has answered, the leader knows that there is no other leader. It
 * can answer reads from its own state (dissertation §6.4.1). For two reasons, the lease must be shorter than
 * the timeout. First, it starts when the heartbeat was *sent*, because the followers' timers start when they
 * receive it, not when their replies arrive. Second, clocks differ: the leader's clock may be slow, and those
 * of the voters fast.
 *
 *   sent          answered                           lease ends     voters may elect
 *    │── latency ──│                                     │               │
 *    ├───────────── timeout × (1-drift)/(1+drift) ───────┤               │
 *    └───────────── timeout, by the voters' fast clocks ─────────────────┘
 *
 * Here clocks may be up to 10 % too slow or too fast, and the timeout is 150 ms. So the lease is 122 ms. With
 * `--break lease-drift`, the leader uses 150 ms by its own slow clock, starting with the replies. The other
 * nodes do not wait that long.
 */
import { put, read, scenario } from 'whitewater';

const settings = {
  checkQuorum: true,
  leaseReads: true,
  maxClockDriftPpm: 100_000,
  electionTimeoutMinUs: 150_000,
  electionTimeoutMaxUs: 168_000,
} as const;

export default scenario({
  name: 'lease-reads',
  title: 'A leader answers reads immediately, but only until its lease expires',
  source: 'Raft dissertation §6.4.1',
  brokenBy: { 'lease-drift': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 2, settings });
    const writer = cluster.client();
    const reader = cluster.client();

    cluster.until('node 1 leads', () => cluster.role(1) === 'leader', { withinMs: 1000 });

    world.tell(
      'From now on, its clock is 10 % slow, and the others are 10 % fast. This is the largest difference allowed.',
    );
    cluster.drift(1, -100_000);
    for (const node of [2, 3]) cluster.drift(node, 100_000);
    writer.ask(1, put('x', 'old'));
    cluster.run(100);
    const early = reader.ask(1, read('x', 'lease'));
    world.expect('it answers immediately, without asking other nodes', early.outcome, 'old');

    world.tell('A round of heartbeats is answered. Immediately after that, node 1 is isolated.');
    const sent = cluster.sent(1, 2, 'appendEntries');
    cluster.until('a round of heartbeats starts', () => cluster.sent(1, 2, 'appendEntries') > sent, { withinMs: 60 });
    const { nowMs: begunMs } = cluster;
    cluster.run(5);
    cluster.isolate(1);
    cluster.run(100);
    const still = reader.ask(1, read('x', 'lease'));
    world.expect(
      'after 100 ms its lease is still valid, and there is no other leader',
      [still.outcome, cluster.leaders()],
      ['old', [1]],
    );

    world.tell(
      'The others wait for at least 150 ms by their fast clocks, which is really 136 ms. Then they elect a leader.',
    );
    const next = cluster.until('there is another leader', () => cluster.leaders().find((node) => node !== 1), {
      withinMs: 100,
    });
    const write = writer.ask(next, put('x', 'new'));
    cluster.until('the new leader commits a write', () => write.answer?.type === 'ok', { withinMs: 20 });
    world.tell(
      `This is ${Math.round(cluster.nowMs - begunMs)} ms after the round started. ` +
        'By the clock of node 1, it is 10 % less.',
    );
    const late = reader.ask(1, read('x', 'lease'));
    world.expect('node 1 still believes that it is the leader', cluster.role(1), 'leader');
    world.expect('but it does not answer, because its lease has expired', late.outcome, 'no answer');

    world.tell('Node 1 asks the others whether it still leads, but gets no answer.');
    cluster.run(400);
    world.expect('without a majority, it steps down and refuses the read', late.outcome, 'refused: no-longer-leader');
  },
});
