/**
 * A snapshot arrives a second time, after the node has applied more entries.
 *
 * A node that installs a snapshot gets the state at its last index and discards everything after that. This
 * is correct for a node that lacks these entries. But a node that has applied more would return to an older
 * state, although it has already answered clients. So a node ignores a snapshot that contains only what it
 * already knows to be committed, and replies with its own index. With `--break snap-backwards` it installs
 * the snapshot.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'late-snapshot-is-ignored',
  title: 'A node ignores a snapshot that is older than its committed state',
  source: 'Raft §7, Fig. 13',
  brokenBy: { 'snap-backwards': ['index-order', 'no-exception'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });

    world.tell(
      'Node 1 leads and commits a write with node 2. Node 3 has no entries. ' +
        'Node 1 takes a snapshot and discards its log.',
    );
    cluster.stand(1, [2]);
    cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2);
    cluster.propose(1, takeSnapshot());
    cluster.dropAll({ to: 3 });

    world.tell(
      'Node 1 sends the snapshot to node 3, and the network duplicates the message. ' +
        'One arrives, and the copy is delayed.',
    );
    cluster.duplicateNext(1, 3, 'installSnapshot');
    cluster.heartbeat(1);
    const [snapshot, copy] = cluster.messages({ from: 1, to: 3, kind: 'installSnapshot' });
    world.expect('the snapshot and a copy are in transit', copy !== undefined);
    if (snapshot === undefined || copy === undefined) return;
    cluster.deliver(snapshot);
    world.expect('node 3 has installed it', [cluster.snapshotIndex(3), cluster.value(3, 'x')], [2, 1]);

    world.tell('Two more writes are committed with node 3, and it takes a snapshot of its own.');
    cluster.deliverAll({ from: 3, to: 1 });
    cluster.propose(1, put('x', 2));
    const write = cluster.propose(1, put('x', 3));
    cluster.deliverAll({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliverAll({ from: 3, to: 1 });
    world.expect('the writes succeed', write.outcome, null);
    cluster.heartbeat(1);
    cluster.deliverAll({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.propose(3, takeSnapshot());
    world.expect(
      'node 3 is at index 4',
      [cluster.snapshotIndex(3), cluster.commitIndex(3), cluster.value(3, 'x')],
      [4, 4, 3],
    );

    world.tell('Now the copy arrives.');
    cluster.deliver(copy);
    world.expect(
      'the state of node 3 has not changed',
      [cluster.snapshotIndex(3), cluster.commitIndex(3), cluster.value(3, 'x')],
      [4, 4, 3],
    );

    world.tell('Node 3 receives the next heartbeat of node 1.');
    cluster.heartbeat(1);
    cluster.deliverAll({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliverAll({ from: 3, to: 1 });

    world.tell('This matters when node 1 crashes: only node 3 has the last write. Node 2 votes for it.');
    cluster.crash(1);
    cluster.dropAll();
    cluster.stand(3, [2]);
    cluster.letTalk(2, 3);
    world.expect('node 3 leads term 2', cluster.leadersOf(2), [3]);
    world.expect(
      'the last write is still there',
      [2, 3].map((node) => cluster.value(node, 'x')),
      [3, 3],
    );
  },
});
