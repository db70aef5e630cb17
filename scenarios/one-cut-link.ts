/**
 * A single broken link can depose a good leader, unless the other nodes refuse to elect another one.
 *
 * Node 3 leads. Nodes 3 and 4 cannot reach each other, but all other links work. Node 4 does not hear from
 * the leader and asks for votes. Nodes 1, 2 and 5 still hear from node 3. If they voted for node 4 anyway, it
 * would become leader, and then node 3 would be without a leader. PreVote alone does not help, because a
 * majority would agree. So nodes refuse their vote while they hear from a leader (dissertation §4.2.3), and
 * CheckQuorum makes sure that such a leader has a majority (§6.2).
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'one-cut-link',
  title: 'A single broken link does not depose a leader, because voters stay with the leader that they hear from',
  source: 'Raft dissertation §4.2.3, §6.2, §9.6',
  brokenBy: { 'no-stickiness': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, settings: { preVote: true, checkQuorum: true } });
    cluster.timeout(3);
    cluster.until('all nodes follow node 3', () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1), {
      withinMs: 1000,
    });

    world.tell('Node 3 leads term 1. From now on, nodes 3 and 4 cannot reach each other.');
    cluster.cut(3, 4);
    cluster.cut(4, 3);
    cluster.run(30_000);
    world.expect('after 30 seconds node 3 still leads', cluster.leaders(), [3]);
    world.expect(
      'all nodes are still in term 1',
      cluster.nodes.map((node) => cluster.term(node)),
      [1, 1, 1, 1, 1],
    );

    world.tell('Node 3 accepts a write, and node 4 gets it when the link works again.');
    cluster.propose(3, put('x', 1));
    cluster.run(1000);
    cluster.heal();
    cluster.run(1000);
    world.expect(
      'all nodes have applied it',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      [1, 1, 1, 1, 1],
    );
  },
});
