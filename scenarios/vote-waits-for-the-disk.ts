/**
 * A node sends its vote only after the vote is on disk.
 *
 * A node that forgets its vote could vote again. So it is not enough that the vote is *written*: it must be
 * durable before the candidate receives it, because disks have caches and a sync takes time. With
 * `--break vote-reply-before-sync`, the reply is sent before the sync. If the node crashes in between, the
 * candidate counts a vote that the node has forgotten.
 *
 * In `double-vote-after-a-crash`, the vote is already durable when the node crashes. Together, both scenarios
 * cover the same sentence: "updated on stable storage *before* responding to RPCs" (Figure 2).
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'vote-waits-for-the-disk',
  title: 'A vote is sent only after it is durable, so a vote that is lost in a crash was never sent',
  source: 'Raft §5.2, Fig. 2',
  brokenBy: { 'vote-reply-before-sync': ['persist-before-send', 'one-vote-per-term', 'election-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held', syncMs: 20 });

    world.tell(
      'A disk sync takes 20 ms. Nodes 1 and 3 start an election for term 1. ' +
        'They send their requests when their own votes are on disk.',
    );
    cluster.timeout(1);
    cluster.timeout(3);
    world.expect('no message is in transit yet', cluster.messages(), []);
    cluster.run(30);
    world.expect(
      'now both have sent their requests',
      cluster.messages({ to: 2 }).map(({ from }) => from),
      [1, 3],
    );

    world.tell('Node 2 gets the request of node 1 and votes for it. Node 2 crashes 5 ms later.');
    cluster.deliver({ from: 1, to: 2 });
    cluster.run(5);
    cluster.deliverAll({ from: 2, to: 1 });
    cluster.crash(2, { keeps: 0 });
    world.expect('the vote is lost', [cluster.term(2), cluster.votedFor(2)], [0, null]);
    world.expect('node 1 has not received it', cluster.role(1), 'candidate');

    world.tell('Node 2 restarts and gets the request of node 3. It votes, and this time the vote is written to disk.');
    cluster.restart(2);
    cluster.deliver({ from: 3, to: 2 });
    cluster.run(50);
    cluster.deliverAll({ from: 2, to: 3 });
    world.expect('node 3 leads term 1', cluster.leadersOf(1), [3]);
    world.expect('node 2 has sent only one vote', cluster.votedFor(2), 3);
  },
});
