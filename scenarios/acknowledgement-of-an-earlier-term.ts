/**
 * An acknowledgement arrives two elections later.
 *
 *             index  1  2  3
 *   term 1    node 1 1  1  1     node 2 has acknowledged indexes 2 and 3,
 *   term 2    node 3 1  2        but the message is slow
 *   term 3    node 1 1  2  3     index 3 is a new entry
 *
 * Node 1 leads again, and its log has another entry at index 3. The old acknowledgement refers to an entry that
 * no longer exists, so the leader must ignore it. With `--break stale-ack` the leader counts it, and commits an
 * entry that only two of five nodes have.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'acknowledgement-of-an-earlier-term',
  title: 'A leader ignores acknowledgements of its earlier terms',
  source: 'Raft §5.3; raft.tla DropStaleResponse',
  brokenBy: { 'stale-ack': ['committed-on-quorum'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, network: 'held', settings: { maxBatchEntries: 2 } });
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3, 4, 5);

    world.tell('Node 1 leads term 1. Only node 2 receives its next two writes, and its acknowledgement is slow.');
    cluster.propose(1, put('x', 1));
    cluster.propose(1, put('x', 2));
    cluster.deliverAll({ from: 1, to: 2, kind: 'appendEntries' });
    const late = cluster.messages({ from: 2, to: 1, kind: 'appendEntriesReply' }).at(-1);
    world.expect('the acknowledgement is in transit', late !== undefined);
    if (late === undefined) return;
    cluster.dropAll({ from: 1 });

    world.tell('Node 3 leads term 2. Its first entry replaces the two writes on nodes 1 and 2.');
    cluster.stand(3, [4, 5]);
    for (let round = 0; round < 3; round++) {
      cluster.deliverAll({ from: 3 });
      cluster.deliverAll({ to: 3 });
    }
    world.expect(
      'the logs of nodes 1 and 2',
      [cluster.log(1), cluster.log(2)],
      [
        [1, 2],
        [1, 2],
      ],
    );

    world.tell('Node 1 leads again, in term 3. Then the acknowledgement of term 1 arrives.');
    cluster.stand(1, [4, 5]);
    cluster.deliver(late);
    cluster.deliverAll({ from: 1, to: 4, kind: 'appendEntries' });
    cluster.deliverAll({ from: 4, to: 1, kind: 'appendEntriesReply' });
    world.expect('nodes 1 and 4 have its entry at index 3', [cluster.lastIndex(1), cluster.lastIndex(4)], [3, 3]);
    world.expect('two of five nodes are not a majority', cluster.commitIndex(1) < 3);
  },
});
