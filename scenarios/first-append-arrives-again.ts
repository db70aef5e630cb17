/**
 * The first message of a leader arrives a second time, after its entries were compacted.
 *
 *   node 2    ░ ░ ░         a snapshot up to index 3
 *   arrives   prevLogIndex 0 and entry 1
 *
 * Each AppendEntries message names the entry before its own entries. Before entry 1 there is none, so this
 * check always succeeds (Raft §5.3). With `--break prev0-accept`, the follower then simply appends entry 1
 * after entry 3. The correct follower knows the index of each entry: entries that the snapshot covers are
 * committed, and it already has them.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'first-append-arrives-again',
  title: 'The first entry of the log does not change a compacted log when it arrives again',
  source: 'Raft §5.3, §7, Fig. 2 AppendEntries',
  brokenBy: { 'prev0-accept': ['log-matching'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });

    world.tell('Node 1 leads. The network duplicates its first message to node 2 and delays the copy.');
    cluster.duplicateNext(1, 2, 'appendEntries');
    cluster.stand(1, [2]);
    const [first, copy] = cluster.messages({ from: 1, to: 2, kind: 'appendEntries' });
    world.expect(
      'the message contains the no-op',
      first?.message.type === 'appendEntries' && first.message.entries.length === 1,
    );
    if (first === undefined || copy === undefined) return;
    const deliverOthers = (): void => {
      for (let round = 1; round <= 3; round++) {
        for (const message of cluster.messages({ from: [1, 2], to: [1, 2] })) {
          if (message.name !== copy.name) cluster.deliver(message);
        }
      }
    };
    deliverOthers();

    world.tell('Two writes are committed, and node 2 takes a snapshot.');
    for (let i = 1; i <= 2; i++) cluster.propose(1, put('x', i));
    deliverOthers();
    cluster.heartbeat(1);
    deliverOthers();
    const compaction = cluster.propose(2, takeSnapshot());
    world.expect(
      'node 2 has discarded its log',
      [compaction.outcome, cluster.snapshotIndex(2), cluster.log(2)],
      [null, 3, []],
    );

    world.tell('Now the copy arrives.');
    cluster.deliver(copy);
    world.expect('the log of node 2 has not changed', [cluster.log(2), cluster.lastIndex(2)], [[], 3]);
    deliverOthers();
    cluster.propose(1, put('x', 3));
    deliverOthers();
    cluster.heartbeat(1);
    deliverOthers();
    world.expect('the next write gets the correct index', [cluster.log(2), cluster.value(2, 'x')], [[1], 3]);
  },
});
