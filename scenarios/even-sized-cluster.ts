/**
 * Half of the nodes are not a majority.
 *
 * Raft relies on the fact that any two majorities have a node in common. Of four nodes, two are a half, and
 * there are two halves. If two votes were enough, each half could elect a leader in the same term
 * (`--break quorum-even-off-by-one`). So a cluster of four nodes needs three votes. It tolerates the failure
 * of one node, like a cluster of three.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'even-sized-cluster',
  title: 'In a cluster of four nodes, two nodes cannot elect a leader, but three can',
  source: 'Raft §5.2, "a majority of the servers"',
  brokenBy: { 'quorum-even-off-by-one': ['election-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 4, network: 'held' });

    world.tell(
      'A network partition separates nodes 1 and 2 from 3 and 4. On each side, a node starts an election for term 1.',
    );
    cluster.partition([1, 2], [3, 4]);
    cluster.stand(1, [2]);
    cluster.stand(3, [4]);
    world.expect(
      'each candidate has two of four votes',
      cluster.nodes.map((node) => cluster.votedFor(node)),
      [1, 1, 3, 3],
    );
    world.expect(
      'neither becomes leader',
      [cluster.leadersOf(1), cluster.role(1), cluster.role(3)],
      [[], 'candidate', 'candidate'],
    );

    world.tell(
      'The partition heals, and now only node 4 is isolated. Node 1 starts another election and gets three votes.',
    );
    cluster.dropAll();
    cluster.heal();
    cluster.isolate(4);
    cluster.stand(1, [2, 3]);
    world.expect('node 1 leads term 2', cluster.leadersOf(2), [1]);

    world.tell('A write needs three nodes too.');
    const write = cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2);
    world.expect('on two of four nodes it is not committed', [cluster.commitIndex(1), write.outcome], [0, 'no answer']);
    cluster.letTalk(1, 3);
    world.expect('on three nodes it is committed', [cluster.commitIndex(1), write.outcome], [2, null]);
  },
});
