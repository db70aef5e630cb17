/**
 * A node crashes after a snapshot is on disk, but before the log is trimmed.
 *
 * A compaction needs two writes: first the snapshot, then the log without the entries that the snapshot
 * covers. In the other order, a crash between them would lose both. In this order, a crash leaves both on
 * disk: a snapshot up to index n, and a log that still starts at index 1. After the restart, the node must
 * start from the snapshot and must not apply the log entries up to n again. With `--break snap-log-nonatomic`
 * it applies them twice, so its state differs from that of all other nodes.
 */
import { append, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'crash-between-snapshot-and-trim',
  title: 'After a crash between the snapshot and the trimming of the log, no entry is applied twice',
  source: 'Raft §7; dissertation §5.1.1',
  brokenBy: { 'snap-log-nonatomic': ['state-machine-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, syncMs: 5 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('Three writes append a letter each to x. All nodes apply them.');
    for (const letter of ['a', 'b', 'c']) cluster.propose(1, append('x', letter));
    cluster.run(100);
    world.expect(
      'all nodes have all three letters',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      ['abc', 'abc', 'abc'],
    );

    world.tell(
      'Node 2 takes a snapshot, which is on disk after 5 ms. Then it trims its log, which takes another 5 ms.',
    );
    const compaction = cluster.propose(2, takeSnapshot());
    cluster.run(7);
    world.expect('the snapshot is taken', [compaction.outcome, cluster.snapshotIndex(2)], [null, 4]);
    world.expect('in memory the log is trimmed', cluster.log(2), []);

    world.tell('Node 2 crashes and loses all writes that were not synced.');
    cluster.crash(2, { keeps: 0 });
    world.expect('the snapshot is on disk', cluster.snapshotIndex(2), 4);
    world.expect('the whole log is still on disk too', cluster.log(2), [1, 1, 1, 1]);

    world.tell('Node 2 restarts and learns the commit index from node 1.');
    cluster.restart(2);
    cluster.propose(1, append('x', 'd'));
    cluster.until('it has applied the next write', () => cluster.commitIndex(2) === 5, { withinMs: 200 });
    world.expect(
      'each letter is there once on all nodes',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      ['abcd', 'abcd', 'abcd'],
    );
    world.expect('the log starts after the snapshot', cluster.log(2), [1]);
  },
});
