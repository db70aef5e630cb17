/**
 * A disk write finishes after its entry was overwritten in the log.
 *
 *            on disk   written next
 *   node 3   1 2       remove index 2, and append an entry of term 3 there
 *
 * Disk writes take time, and the log in memory can change in the meantime. So when the disk reports that
 * index 2 is written, this may refer to an entry that is no longer in the log. An acknowledgement is for a
 * particular entry, not for an index. Here, each acknowledgement belongs to its own write and contains the
 * term in which it was made, so that no other leader counts it. With `--break async-append-aba`, a node tells
 * the current leader how far its disk is, and so acknowledges an entry that it does not have on disk.
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'overwritten-write-is-no-acknowledgement',
  title: 'A disk write whose entry was overwritten in the meantime acknowledges nothing to the next leader',
  source: 'Raft Fig. 2; dissertation §10.2.1',
  brokenBy: { 'async-append-aba': ['persist-before-send', 'committed-on-quorum', 'leader-completeness'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, network: 'held', log: [1] });

    world.tell('Node 1 leads term 2. Its entry reaches only node 3, whose disk needs 100 ms for it. Node 1 crashes.');
    cluster.stand(1, [2, 3, 4, 5]);
    cluster.slowDisk(3, 100);
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.crash(1);
    cluster.dropAll({ from: 1 });
    world.expect('node 3 has it in memory', cluster.log(3), [1, 2]);

    world.tell(
      'Node 2 leads term 3 with the votes of 4 and 5. Node 4 stores its entry. On node 3, it replaces the other entry.',
    );
    cluster.stand(2, [4, 5]);
    cluster.deliver({ from: 2, to: 4, kind: 'appendEntries' });
    cluster.deliver({ from: 4, to: 2, kind: 'appendEntriesReply' });
    cluster.deliver({ from: 2, to: 3, kind: 'appendEntries' });
    world.expect(
      'node 3 has the new entry in memory, but its disk is still writing the old one',
      cluster.log(3),
      [1, 3],
    );

    world.tell('The disk of node 3 finishes the first write.');
    cluster.run(100);
    cluster.deliverAll({ from: 3, to: 2 });
    world.expect('node 2 does not commit, because only nodes 2 and 4 have its entry', cluster.commitIndex(2), 0);

    world.tell(
      'Node 3 crashes before the second write is finished, and nodes 2 and 4 crash too. ' +
        'Node 1 restarts and asks 3 and 5 for their votes.',
    );
    cluster.crash(3, { keeps: 0 });
    world.expect('node 3 still has the entry of term 2', cluster.log(3), [1, 2]);
    for (const node of [2, 4]) cluster.crash(node);
    cluster.dropAll();
    cluster.heal();
    for (const node of [1, 3]) cluster.restart(node);
    cluster.stand(1, [3, 5]);
    cluster.stand(1, [3, 5]);
    world.expect(
      'node 1 leads term 4 without the entry of term 3',
      [cluster.leadersOf(4), cluster.log(1)],
      [[1], [1, 2, 4]],
    );

    world.tell(
      'All nodes restart and get the log of node 1. ' +
        'The entry of term 3 is lost, which is correct because it was not committed.',
    );
    for (const node of [2, 4]) cluster.restart(node);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3, 4, 5);
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => [1, 2, 4]),
    );
  },
});
