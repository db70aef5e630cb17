/**
 * A new leader has all committed entries, but does not know which entries are committed.
 *
 *          node 1 (crashed)   node 2 (leads)   node 3
 *   log    no-op x=1          no-op x=1        no-op x=1
 *   knows  both committed     only the no-op   only the no-op
 *
 * Leader Completeness guarantees that it has every committed entry. But it knows the commit index only from
 * the old leader, which may have answered a client and crashed before it told the other nodes. If the new
 * leader answers reads from the state that it has applied so far, it may miss an acknowledged write:
 * `--break read-before-noop`. So a leader starts its term with a no-op. When this is committed, all entries
 * before it are known to be committed too (Raft §8; dissertation §6.4, step 1).
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'new-leader-reads-wait-for-its-no-op',
  title: 'A new leader answers reads only after it has committed an entry of its own term',
  source: 'Raft §8; dissertation §6.4',
  brokenBy: { 'read-before-noop': ['linearizability-online'], 'no-noop': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const writer = cluster.client();
    const reader = cluster.client();

    world.tell('Node 1 leads. It commits a write of x with nodes 2 and 3, answers the client, and crashes.');
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    const write = writer.ask(1, put('x', 1));
    cluster.deliverAll({ from: 1, to: [2, 3] });
    cluster.deliverAll({ from: [2, 3], to: 1 });
    cluster.crash(1);
    cluster.dropAll();
    world.expect('the write succeeds', write.outcome, null);
    world.expect('nodes 2 and 3 have it', cluster.logs(), [
      [1, 1],
      [1, 1],
      [1, 1],
    ]);
    world.expect('they do not know that it is committed', [cluster.commitIndex(2), cluster.commitIndex(3)], [1, 1]);

    world.tell('Node 2 becomes leader. A client reads x before the no-op of node 2 has reached node 3.');
    cluster.stand(2, [3]);
    const early = reader.ask(2, read('x', 'readIndex'));

    world.tell(
      'The read starts a round of heartbeats, which arrives before the no-op. Node 3 confirms that node 2 leads.',
    );
    cluster.deliver({
      from: 2,
      to: 3,
      where: (message) => message.type === 'appendEntries' && message.entries.length === 0,
    });
    cluster.deliver({ from: 3, to: 2, kind: 'appendEntriesReply' });
    world.expect('node 2 knows that it leads, but not that the write is committed', cluster.commitIndex(2), 1);
    world.expect('the read is not answered yet', early.outcome, 'no answer');

    world.tell('The no-op arrives and is committed. So the write of node 1 is known to be committed too.');
    cluster.letTalk(2, 3);
    world.expect('node 2 has the correct commit index', cluster.commitIndex(2), 3);
    world.expect('the read returns the written value', early.outcome, 1);
  },
});
