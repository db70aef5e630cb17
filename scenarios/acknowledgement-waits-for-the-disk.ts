/**
 * A follower acknowledges entries only when they are on its disk, not when they are in its memory.
 *
 * With an acknowledgement, a follower promises to keep an entry even if it crashes. The leader counts these
 * promises and then answers the client. If a follower acknowledges too early, it can crash, lose the entry,
 * and later vote for a node that never had it. So it replies only after the write is durable ("updated on
 * stable storage before responding to RPCs", Figure 2). With `--break ack-before-sync` it replies
 * immediately.
 *
 * The leader also has to use the index in the reply, not the index of the last entry that it has sent. With
 * `--break match-from-next`, the reply to a heartbeat counts as an acknowledgement of everything.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'acknowledgement-waits-for-the-disk',
  title: 'A follower acknowledges an entry only when it is on disk, so the entry survives a crash',
  source: 'Raft Fig. 2, §5.3',
  brokenBy: {
    'ack-before-sync': ['persist-before-send', 'leader-completeness', 'committed-on-quorum'],
    'match-from-next': ['replication-progress', 'leader-completeness', 'committed-on-quorum'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    const client = cluster.client();
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    cluster.run(100);

    world.tell('Node 3 is isolated, and each write to the disk of node 2 takes 60 ms. A client writes.');
    cluster.isolate(3);
    cluster.slowDisk(2, 60);
    const first = client.ask(1, put('x', 1));
    cluster.run(20);
    world.expect('after 20 ms node 2 has the entry in memory', cluster.log(2), [1, 1]);
    world.expect('the client has no answer yet', first.outcome, 'no answer');
    cluster.until(
      'the client gets its answer when the disk of node 2 has finished',
      () => first.answer?.type === 'ok',
      { withinMs: 50 },
    );

    world.tell('The client writes again. Before the disk has finished, nodes 1 and 2 crash.');
    const second = client.ask(1, put('x', 2));
    cluster.run(20);
    cluster.crash(1);
    cluster.crash(2, { keeps: 0 });
    world.expect('node 2 has lost the second write, but not the first', cluster.log(2), [1, 1]);

    world.tell(
      'Nodes 2 and 3 are running again, without node 1. ' +
        'Only node 2 can win the election, because node 3 has neither write.',
    );
    cluster.restart(2);
    cluster.heal();
    cluster.until('node 2 leads', () => cluster.role(2) === 'leader', { withinMs: 3000 });
    cluster.until('it commits its log', () => cluster.value(2, 'x') !== null, { withinMs: 1000 });
    world.expect('the first write is still there', cluster.value(2, 'x'), 1);
    world.expect('the client never got an answer to the second write', second.outcome, 'no answer');
  },
});
