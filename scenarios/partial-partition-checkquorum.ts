/**
 * A partial partition keeps a useless leader forever, unless the leader checks that it has a majority
 * (CheckQuorum).
 *
 * Nodes 1, 2 and 3 can reach each other. Node 4 leads, but reaches only node 2. Node 5 is down. So node 4
 * cannot commit anything. Nodes 1 and 3 do not hear from a leader. With PreVote they need one more vote to
 * replace it, but node 2 hears from node 4 and refuses. A majority is connected, but makes no progress.
 *
 * With CheckQuorum, node 4 steps down because it does not hear from a majority (dissertation §6.2). Then node
 * 2 no longer hears from a leader, and the three nodes elect one. See Howard & Abraham, "Raft does not
 * guarantee liveness in the face of network faults".
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'partial-partition-checkquorum',
  title: 'A leader without a majority blocks the cluster, unless it steps down by itself',
  source: 'Raft dissertation §6.2, §9.6; Howard & Abraham 2020',
  brokenBy: { 'prevote-no-checkquorum': ['liveness-under-partitions'] },

  play(world) {
    for (const checkQuorum of [false, true]) {
      const how = checkQuorum ? 'with CheckQuorum' : 'without CheckQuorum';
      const cluster = world.cluster({ name: how, nodes: 5, settings: { preVote: true, checkQuorum } });
      cluster.timeout(4);
      cluster.until(
        `${how}: all nodes follow node 4`,
        () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1),
        { withinMs: 1000 },
      );

      world.tell(`${how}: node 4 leads term 1. Node 5 crashes, and from now on node 4 reaches only node 2.`);
      cluster.crash(5);
      cluster.connect([1, 2], [1, 3], [2, 3], [2, 4]);
      const write = cluster.propose(4, put('x', 1));
      if (!checkQuorum) {
        cluster.run(20_000);
        world.expect('after 20 seconds node 4 still leads', cluster.leaders(), [4]);
        world.expect(
          'no node has started another term',
          cluster.nodes.map((node) => cluster.term(node)),
          [1, 1, 1, 1, 1],
        );
        world.expect('it cannot commit anything', [cluster.commitIndex(4), write.answer], [1, null]);
        continue;
      }
      cluster.run(15_000);
      world.expect('the client of node 4 is told that the outcome is unknown', write.answer?.type, 'unknown');
      const next = cluster.until('another node leads', () => cluster.leaders().find((node) => node !== 4), {
        withinMs: 1000,
      });
      const term = cluster.term(next);
      const later = cluster.propose(next, put('x', 2));
      cluster.run(20_000);
      world.expect(
        `after 20 seconds node ${next} still leads the same term`,
        [cluster.leaders(), cluster.term(next)],
        [[next], term],
      );
      world.expect('a write succeeds', later.answer?.type, 'ok');
      world.expect(
        'the three nodes have applied it',
        [1, 2, 3].map((node) => cluster.value(node, 'x')),
        [2, 2, 2],
      );
    }
  },
});
