/**
 * A follower receives heartbeats, but not the entries before them.
 *
 *   index      1  2  3
 *   node 1     1  3  3     leads term 3, committed up to 3
 *   node 3     1  2  2     entries of an earlier leader
 *
 * The entries for node 3 are lost. The next heartbeat says that everything up to index 3 is committed. This is true
 * of the leader's entries, and node 3 has other ones. So it must compare its log with the heartbeat like with any
 * other message. With `--break heartbeat-commits` it commits its own entries.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'heartbeat-proves-nothing',
  title: 'A follower commits nothing because of a heartbeat that does not match its log',
  source: 'Raft §5.3; Fig. 2, AppendEntries 2 and 5',
  brokenBy: { 'heartbeat-commits': ['committed-is-for-ever'] },

  play(world) {
    const cluster = world.cluster({
      nodes: 3,
      network: 'held',
      settings: { noOp: false },
      logs: { 1: [1], 2: [1], 3: [1, 2, 2] },
      terms: { 1: 2, 2: 2 },
    });
    world.tell('Node 1 leads term 3. Its first heartbeat matches index 1 of node 3.');
    cluster.stand(1, [2]);
    cluster.letTalk(1, 3);
    world.expect('node 3 still has its other entries', cluster.log(3), [1, 2, 2]);

    world.tell('Node 1 commits two writes with node 2. The messages to node 3 are lost.');
    for (const value of [1, 2]) cluster.propose(1, put('x', value));
    cluster.letTalk(1, 2);
    cluster.dropAll({ to: 3 });
    world.expect('node 1 has committed them', cluster.commitIndex(1), 3);

    cluster.heartbeat(1);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    world.expect('the heartbeat alone lets node 3 commit nothing', cluster.commitIndex(3) < 2);
    cluster.letTalk(1, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 3);
    world.expect('then it gets the entries', [cluster.log(3), cluster.commitIndex(3)], [[1, 3, 3], 3]);
  },
});
