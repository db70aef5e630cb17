/**
 * The power fails during a write, and the last record of the journal is incomplete.
 *
 *   node 2   the vote, the no-op, x=1, half of x=2
 *
 * The disk had not confirmed the last record, so the node has not acknowledged it and can discard it. All
 * records before it contain promises, such as a vote or acknowledged entries, and must still be there after
 * the restart (Raft Fig. 2). There are two ways to get this wrong. With `--break torn-tail`, the node
 * discards the whole block that contains the torn record, and forgets promises. With `--break wiped-rejoin`,
 * it discards a journal that looks damaged and rejoins the cluster with an empty one under its old id. But a
 * node that has lost its disk must join as a new node.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'torn-end-of-a-journal',
  title: 'A node with a torn record at the end of its journal still keeps all its promises',
  source: 'Raft Fig. 2, §5.4.3',
  brokenBy: {
    'torn-tail': ['committed-on-quorum', 'election-safety'],
    'wiped-rejoin': ['committed-on-quorum', 'election-safety'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });

    world.tell('Node 1 leads with the vote of node 2 and commits a write with it. Node 3 receives nothing.');
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2);
    const first = cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2);
    world.expect('the write succeeds', first.outcome, null);

    world.tell('While node 2 writes the next entry to disk, the power fails. Half of the record is on disk.');
    cluster.slowDisk(2, 50);
    cluster.propose(1, put('x', 2));
    cluster.deliver({ from: 1, to: 2, kind: 'appendEntries' });
    cluster.crash(2, { keeps: 0, torn: true });
    cluster.crash(1);
    cluster.dropAll();
    cluster.heal();

    world.tell('Node 2 restarts. It still knows its term, its vote, and the entries that it has acknowledged.');
    cluster.restart(2);
    world.expect('its term and vote', [cluster.term(2), cluster.votedFor(2)], [1, 1]);
    world.expect('its log', cluster.log(2), [1, 1]);

    world.tell(
      'Node 2 starts an election and wins with the vote of node 3. It must have the write that node 1 committed.',
    );
    cluster.stand(2, [3]);
    world.expect(
      'node 2 leads term 2, and term 1 had only one leader',
      [cluster.leadersOf(2), cluster.leadersOf(1)],
      [[2], [1]],
    );
    cluster.letTalk(2, 3);
    world.expect('the write is still there', cluster.value(2, 'x'), 1);
  },
});
