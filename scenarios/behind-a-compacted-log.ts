/**
 * A follower lacks a single entry that the leader has already compacted.
 *
 *   node 1   snapshot up to 3, no entries after it
 *   node 3   1 1
 *
 * The leader finds out that node 3 lacks index 3. It cannot send this entry, because the entry is only in the
 * snapshot. So it has to send the snapshot, even for a single entry (Raft §7). There are two ways to get this
 * wrong. A leader that only checks whether its log has entries to send finds none
 * (`--break snap-never-sent`). And a leader that is off by one sends an empty message instead of the snapshot
 * (`--break empty-ae-for-snapshot`). In both cases node 3 receives heartbeats, so it starts no election and
 * waits forever.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'behind-a-compacted-log',
  title: 'A follower that lacks only the last compacted entry gets the snapshot',
  source: 'Raft §7, Fig. 13',
  brokenBy: { 'snap-never-sent': [], 'empty-ae-for-snapshot': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 5 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    const first = cluster.propose(1, put('x', 1));
    cluster.run(100);
    world.expect('all nodes have the first write', [first.outcome, cluster.lastIndex(3)], [null, 2]);

    world.tell('Node 3 is isolated and misses the second write. Node 1 takes a snapshot and discards its whole log.');
    cluster.isolate(3);
    const second = cluster.propose(1, put('x', 2));
    cluster.run(30);
    cluster.propose(1, takeSnapshot());
    cluster.run(5);
    world.expect(
      'the write succeeds, and the log of node 1 is empty',
      [second.outcome, cluster.snapshotIndex(1), cluster.log(1)],
      [null, 3, []],
    );

    world.tell('Node 3 is connected again. There are no new writes.');
    cluster.heal();
    cluster.until('node 3 has the second write', () => cluster.value(3, 'x') === 2, { withinMs: 1000 });
    world.expect('it got it from the snapshot', [cluster.snapshotIndex(3), cluster.log(3)], [3, []]);
    world.expect('node 1 has been the leader the whole time', [cluster.leader(), cluster.term(1)], [1, 1]);
    const third = cluster.propose(1, put('x', 3));
    cluster.until('node 3 gets later entries too', () => cluster.value(3, 'x') === 3, { withinMs: 200 });
    world.expect('the third write succeeds', third.outcome, null);
  },
});
