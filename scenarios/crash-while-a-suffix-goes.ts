/**
 * A node crashes while it removes conflicting entries.
 *
 *   node 1   1 3 4       leads term 4
 *   node 3   1 2 2 2     must remove everything from index 2 on
 *
 * A follower deletes a conflicting entry "and all that follow it" (Raft §5.3). Here this is a single record
 * of the journal, so after a crash either all entries are there or none. A log that stores each entry
 * separately must delete them from the end: a crash then leaves a shorter log, which is still valid. If it
 * deletes them from the front, a crash leaves a gap, followed by entries that no leader ever stored at these
 * positions: `--break truncate-front`.
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'crash-while-a-suffix-goes',
  title: 'After a crash during a truncation, either all conflicting entries are removed or none',
  source: 'Raft §5.3, Fig. 2 AppendEntries 3',
  brokenBy: { 'truncate-front': ['log-matching'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held', log: [1, 3], logs: { 3: [1, 2, 2, 2] } });

    world.tell('Node 1 wins term 4 with all votes. It finds out that node 3 has a different entry at index 2.');
    cluster.stand(1, [2, 3]);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliver({ from: 3, to: 1, kind: 'appendEntriesReply' });
    world.expect('the logs', cluster.logs(), [
      [1, 3, 4],
      [1, 3],
      [1, 2, 2, 2],
    ]);

    world.tell(
      'Node 1 sends the correct entries. ' +
        'Node 3 removes three entries and appends two, but crashes before it has finished.',
    );
    cluster.slowDisk(3, 50);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    world.expect('in memory, node 3 has the log of node 1', cluster.log(3), [1, 3, 4]);
    world.tell('Only the first of its records is on disk.');
    cluster.crash(3, { keeps: 1 });
    cluster.heal();
    cluster.restart(3);
    world.expect('only the conflicting entries are removed', cluster.log(3), [1]);

    world.tell('Node 1 finds out what is missing and sends it.');
    cluster.dropAll();
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    world.expect('all logs are equal', cluster.logs(), [
      [1, 3, 4],
      [1, 3, 4],
      [1, 3, 4],
    ]);
    world.expect(
      'all entries are committed',
      cluster.nodes.map((node) => cluster.commitIndex(node)),
      [3, 3, 3],
    );
  },
});
