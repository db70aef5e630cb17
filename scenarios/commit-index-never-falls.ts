/**
 * A late heartbeat contains an old commit index.
 *
 * A heartbeat says how far the log was committed when it was sent. A follower that already knows of a higher
 * commit index keeps it: "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last
 * new entry)" (Figure 2).
 *
 * Lowering the commit index does not undo anything that was applied. But each answer tells the client an
 * index, and the client passes it on to the next node, so that it never reads an older state (dissertation
 * §6.4). With `--break commit-regress`, a node reports a lower index than the client has really seen, and the
 * next node may return older data.
 */
import { type Filter, put, read, scenario } from 'whitewater';

export default scenario({
  name: 'commit-index-never-falls',
  title: 'A late heartbeat does not lower the commit index of a follower',
  source: 'Raft Fig. 2, AppendEntries 5; dissertation §6.4',
  brokenBy: { 'commit-regress': ['session-order', 'index-order'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const client = cluster.client();
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    world.tell('Node 1 leads, and its no-op is committed. One heartbeat to node 2 is delayed.');
    const [late] = cluster.messages({ from: 1, to: 2, kind: 'appendEntries' });
    world.expect('it is in transit', late !== undefined);
    if (late === undefined) return;
    cluster.letTalk(1, 3);

    world.tell(
      'A client writes twice. Both writes reach node 2, and the first one also reaches node 3. ' +
        'The heartbeat is still in transit.',
    );
    client.ask(1, put('x', 'old'));
    cluster.deliverAll(withEntries);
    cluster.deliverAll({ from: 2, to: 1 });
    cluster.letTalk(1, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 3);
    const write = client.ask(1, put('x', 'new'));
    cluster.deliverAll(withEntries);
    cluster.deliverAll({ from: 2, to: 1 });
    const seen = write.answer?.type === 'ok' ? write.answer.result.index : 0;
    world.expect('the second write is at index 3', seen, 3);
    cluster.heartbeat(1);
    const heartbeats = cluster
      .messages({ from: 1, to: 2, kind: 'appendEntries' })
      .filter(({ name }) => name !== late.name);
    for (const heartbeat of heartbeats) cluster.deliver(heartbeat);
    world.expect(
      'nodes 2 and 3 have committed different parts of the log',
      [cluster.commitIndex(2), cluster.commitIndex(3)],
      [3, 2],
    );

    world.tell('Now the late heartbeat reaches node 2. The client reads from node 2 and then from node 3.');
    cluster.deliver(late);
    world.expect('node 2 still knows that index 3 is committed', cluster.commitIndex(2), 3);
    const first = client.ask(2, read('x', 'stale', seen));
    const told = first.answer?.type === 'ok' ? first.answer.result.index : 0;
    world.expect('node 2 answers, with the correct index', [first.outcome, told], ['new', 3]);
    world.expect(
      'node 3 refuses, because it is behind',
      client.ask(3, read('x', 'stale', told)).outcome,
      'refused: behind',
    );
  },
});

const withEntries: Filter = {
  from: 1,
  to: 2,
  where: (message) => message.type === 'appendEntries' && message.entries.length > 0,
};
