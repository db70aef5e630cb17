/**
 * A leader that transfers its leadership can't rely on its lease.
 *
 * A lease is safe because voters ignore vote requests while they hear from a leader. A leadership transfer is the
 * exception: the leader itself has asked for the election, so voters elect the target immediately. From this
 * moment on, another leader can commit writes that the old one does not know. With
 * `--break lease-after-handover`, the old leader still answers reads from its own state.
 */
import { put, read, scenario, transferLeadership } from 'whitewater';

const settings = {
  checkQuorum: true,
  leaseReads: true,
  maxClockDriftPpm: 100_000,
  electionTimeoutMinUs: 150_000,
  electionTimeoutMaxUs: 168_000,
} as const;

export default scenario({
  name: 'no-lease-during-a-transfer',
  title: 'A leader that has asked another node to take over has no lease any more',
  source: 'Raft dissertation §6.4.1, §3.10',
  brokenBy: { 'lease-after-handover': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 2, settings });
    const writer = cluster.client();
    const reader = cluster.client();
    cluster.until('node 1 leads', () => cluster.role(1) === 'leader', { withinMs: 1000 });
    const first = writer.ask(1, put('x', 'old'));
    cluster.until('a write succeeds', () => first.answer?.type === 'ok', { withinMs: 100 });
    cluster.run(60);

    world.tell('Node 1 asks node 2 to take over. As soon as the request has arrived, node 1 is isolated.');
    cluster.propose(1, transferLeadership(2));
    cluster.until('node 2 starts an election', () => cluster.role(2) === 'candidate', { withinMs: 20 });
    cluster.isolate(1);
    cluster.until('node 2 leads', () => cluster.role(2) === 'leader', { withinMs: 20 });
    const second = writer.ask(2, put('x', 'new'));
    cluster.until('it commits a write', () => second.answer?.type === 'ok', { withinMs: 20 });

    const late = reader.ask(1, read('x', 'lease'));
    world.expect('node 1 still believes that it is the leader', cluster.role(1), 'leader');
    world.expect('but it does not answer a read from its own state', late.outcome, 'no answer');
  },
});
