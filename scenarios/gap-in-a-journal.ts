/**
 * The power fails, and the disk has written later records, but not an earlier one.
 *
 *   written   x=1  x=2  x=3  x=4
 *   on disk   x=1   ?   x=3  x=4
 *
 * A disk may write its buffers in any order until a sync has ended. No sync had ended here, so the node has
 * acknowledged none of these entries. It must ignore everything from the gap on (Raft Fig. 2). With
 * `--break gap-closed-up` it skips the unreadable record and keeps the later ones. They move to other indexes, and
 * the log no longer matches that of any leader. With `--break gap-refused` it does not start.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'gap-in-a-journal',
  title: 'A node ignores records after one that was never written',
  source: 'Raft Fig. 2, §5.3',
  brokenBy: { 'gap-closed-up': ['log-matching'], 'gap-refused': ['starts-after-a-crash'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held', decisions: { 'disk/2/crash/1/missing': 2 } });
    cluster.stand(1, [3]);
    cluster.letTalk(1, 2, 3);
    world.expect('node 1 leads, and all nodes have its first entry', cluster.logs(), [[1], [1], [1]]);

    world.tell('While the disk of node 2 writes four entries, the power fails. The second of them is not on disk.');
    cluster.slowDisk(2, 50);
    for (const value of [1, 2, 3, 4]) cluster.propose(1, put('x', value));
    cluster.deliverAll({ from: 1, to: 2, kind: 'appendEntries' });
    cluster.crash(2, { keeps: 4 });
    cluster.heal();
    cluster.restart(2);
    world.expect('node 2 has only the entry before the gap', cluster.lastIndex(2), 2);
    world.expect('it still knows its term', cluster.term(2), 1);

    world.tell('Node 1 sends it the others again.');
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'all nodes have the last value',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      [4, 4, 4],
    );
  },
});
