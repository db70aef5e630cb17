/**
 * A node trims its log after a snapshot, while newer entries are already in it.
 *
 *   snapshot up to index 3   │   index 4 is newer, and acknowledged
 *
 * The node replaces the journal by a shorter one. The entries after the snapshot must never be missing on disk,
 * because the leader counts on them. So the new journal is a single record that contains them. With
 * `--break log-rewritten`, the node first deletes the log and then writes these entries again. If it crashes in
 * between, a committed entry is lost.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'trimmed-log-keeps-later-entries',
  title: 'Entries after a snapshot stay on disk while the log is trimmed',
  source: 'Raft §7, Fig. 2',
  brokenBy: { 'log-rewritten': ['committed-on-quorum'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    world.tell('Node 3 is isolated, so every write needs the disks of nodes 1 and 2.');
    cluster.isolate(3);
    const writes = [1, 2].map((value) => cluster.propose(1, put('x', value)));
    cluster.until(
      'node 2 has applied two writes',
      () => writes.every(({ answer }) => answer?.type === 'ok') && cluster.commitIndex(2) === 3,
      { withinMs: 200 },
    );

    world.tell('The disk of node 2 becomes slow. Node 2 takes a snapshot, and receives another write meanwhile.');
    cluster.slowDisk(2, 10);
    cluster.propose(2, takeSnapshot());
    const write = cluster.propose(1, put('x', 3));
    cluster.until('the write is committed', () => write.answer?.type === 'ok', { withinMs: 200 });

    world.tell('Node 2 crashes while it trims its log. Only the first record of this write is on disk.');
    cluster.crash(2, { keeps: 1 });
    cluster.restart(2);
    world.expect('it still has the last write', cluster.lastIndex(2), 4);
    world.expect('and the snapshot', cluster.snapshotIndex(2), 3);
  },
});
