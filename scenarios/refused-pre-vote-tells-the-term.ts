/**
 * Two nodes need each other's votes, but ask for pre-votes of different terms.
 *
 * Node 2 has started several elections alone, so its term is 5. But it lacks an entry of node 1, which is
 * still in term 1. Node 3 is down, so both nodes are needed. Node 2 asks for a pre-vote for term 6, and node
 * 1 refuses because its own log is more up-to-date. Node 1 asks for a pre-vote for term 2, and node 2 refuses
 * because this term is over. The refusal contains the current term, and node 1 adopts it as from any message
 * (§5.1). Next time it asks for term 6 and gets the pre-vote. With `--break prevote-term-silent`, the refusal
 * does not contain the term, and both nodes ask in vain forever. This can happen when PreVote is enabled in
 * a running cluster.
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'refused-pre-vote-tells-the-term',
  title: 'A node that asks for a pre-vote for an old term learns the current term from the refusal',
  source: 'Raft §5.1; dissertation §9.6',
  brokenBy: { 'prevote-term-silent': [] },

  play(world) {
    const cluster = world.cluster({
      nodes: 3,
      logs: { 1: [1, 1], 2: [1], 3: [1] },
      terms: { 2: 5 },
      settings: { preVote: true },
    });
    world.expect('the terms', [cluster.term(1), cluster.term(2)], [1, 5]);
    cluster.crash(3);
    cluster.until('node 1 asks for a pre-vote and learns of term 5', () => cluster.term(1) === 5, { withinMs: 2000 });
    world.expect(
      'no node has started an election',
      cluster.nodes.filter((node) => cluster.role(node) === 'candidate'),
      [],
    );
    cluster.until('node 1 asks again and leads term 6', () => cluster.leadersOf(6).includes(1), { withinMs: 2000 });
    cluster.run(1000);
    world.expect('node 2 has the log of node 1', cluster.log(2), [1, 1, 6]);
    world.expect('node 1 still leads', [cluster.leaders(), cluster.term(1)], [[1], 6]);
  },
});
