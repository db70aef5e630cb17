/**
 * In a partial partition, leaders are deposed again and again, unless candidates ask first (PreVote).
 *
 * Nodes 1, 2 and 3 can reach each other. Node 4 reaches only node 2, and node 5 only node 3, which leads.
 * Node 4 does not hear from the leader, so it starts an election with a new term. Node 2 learns of this term,
 * and its replies tell the leader. So the leader steps down, although it had a majority the whole time. The
 * same happens to each following leader.
 *
 * With PreVote, node 4 first asks whether it would get votes. Node 2 hears from a leader and refuses, so the
 * term does not change (dissertation §9.6, §4.2.3). See Howard & Abraham, "Raft does not guarantee liveness
 * in the face of network faults".
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'partial-partition-prevote',
  title: 'A node that does not hear from the leader deposes it, unless the node must first ask for pre-votes',
  source: 'Raft dissertation §9.6; Howard & Abraham 2020',

  play(world) {
    for (const preVote of [false, true]) {
      const how = preVote ? 'with PreVote' : 'without PreVote';
      const cluster = world.cluster({ name: how, nodes: 5, settings: { preVote } });
      cluster.timeout(3);
      cluster.until(
        `${how}: all nodes follow node 3`,
        () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1),
        { withinMs: 1000 },
      );

      world.tell(`${how}: node 3 leads term 1. From now on, node 4 reaches only node 2, and node 5 only node 3.`);
      cluster.connect([1, 2], [1, 3], [2, 3], [2, 4], [3, 5]);
      let stableSeconds = 0;
      for (let second = 1; second <= 20; second++) {
        const before = cluster.nodes.map((node) => cluster.term(node));
        cluster.run(1000);
        if (cluster.nodes.every((node, i) => cluster.term(node) === before[i])) stableSeconds++;
      }
      if (preVote) {
        world.expect('there is no new term in the next 20 seconds', stableSeconds, 20);
        world.expect('node 3 still leads', cluster.leaders(), [3]);
        world.expect(
          'all nodes are still in term 1',
          cluster.nodes.map((node) => cluster.term(node)),
          [1, 1, 1, 1, 1],
        );
      } else {
        world.expect('there is a new term in each of the next 20 seconds', stableSeconds, 0);
        const terms = Array.from({ length: cluster.term(4) }, (_, i) => i + 1);
        const led = terms.filter((term) => cluster.leadersOf(term).length > 0).length;
        world.tell(`${terms.length} terms passed. ${led} of them had a leader, but no leader stayed.`);
        world.expect('leaders were elected and deposed', led > 2);
      }
    }
  },
});
