/**
 * A lease depends on a promise of the voters.
 *
 * A leader with a lease answers reads without checking that it still leads. This is safe because a majority
 * has promised not to elect another leader for a while: these nodes refuse all vote requests, even of good
 * candidates (dissertation §4.2.3, §6.4.1). If they vote as in the paper, for the first candidate of a new
 * term, the lease is worthless: `--break lease-no-stickiness`.
 *
 * A single broken link shows this: node 3 does not hear from the leader, but node 2 hears from both.
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'leases-need-sticky-voters',
  title: 'While a lease is valid, nodes that hear from the leader do not elect another one',
  source: 'Raft dissertation §4.2.3, §6.4.1',
  brokenBy: { 'lease-no-stickiness': ['linearizability-online'] },

  play(world) {
    const settings = { checkQuorum: true, leaseReads: true, maxClockDriftPpm: 1000 };
    const cluster = world.cluster({ nodes: 3, settings });
    const writer = cluster.client();
    const reader = cluster.client();
    cluster.until('node 1 leads', () => cluster.role(1) === 'leader', { withinMs: 1000 });
    const first = writer.ask(1, put('x', 'old'));
    cluster.until('a write succeeds', () => first.answer?.type === 'ok', { withinMs: 100 });

    world.tell(
      'The link between nodes 1 and 3 breaks. ' +
        'Node 3 does not hear from the leader and starts one election after another.',
    );
    cluster.connect([1, 2], [2, 3]);
    cluster.until('node 3 starts an election', () => cluster.role(3) === 'candidate', { withinMs: 400 });
    cluster.run(5);
    world.expect(
      'node 2 hears from node 1, so it ignores the new term',
      [cluster.votedFor(2), cluster.term(2)],
      [1, 1],
    );
    const attempt = writer.ask(3, put('x', 'new'));
    cluster.run(5);
    world.expect('node 3 cannot accept a write', attempt.outcome, 'redirected');

    world.tell('So node 1 can answer reads from its own state.');
    const late = reader.ask(1, read('x', 'lease'));
    world.expect('the read returns the last written value', late.outcome, 'old');
    cluster.run(2000);
    world.expect('after two seconds node 1 still leads the same term', [cluster.leaders(), cluster.term(1)], [[1], 1]);

    world.tell(
      'The link works again. Node 3 has a higher term now. ' +
        'Its replies tell the leader, and there is one more election.',
    );
    cluster.heal();
    const ofLaterTerm = (): number | undefined => cluster.leaders().find((node) => cluster.term(node) > 1);
    const next = cluster.until('there is a leader of a higher term', ofLaterTerm, { withinMs: 3000 });
    const write = writer.ask(next, put('x', 'newest'));
    cluster.until('it accepts a write', () => write.answer?.type === 'ok', { withinMs: 1000 });
  },
});
