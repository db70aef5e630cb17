/**
 * A follower answers a read with the help of its leader.
 *
 * Reads from followers take load off the leader. But a follower may be behind, and cannot know by itself how
 * far. So it asks the leader for a read index: the commit index at the time of the client's request. The
 * leader first makes sure that it still leads. The follower waits until it has applied the log up to the read
 * index. Then its answer is as current as one of the leader (dissertation §6.4, at the end).
 *
 * Both steps are necessary. With `--break follower-read-local` the follower does not ask, and with
 * `--break read-no-apply-wait` it does not wait. In both cases it misses an acknowledged write. With
 * `--break read-claims-its-index` it does not wait either, but claims that it did. Only a check of the
 * clients' answers finds this.
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'follower-read',
  title: 'A follower asks its leader for a read index and waits until it has applied the log up to there',
  source: 'Raft dissertation §6.4',
  brokenBy: {
    'follower-read-local': ['linearizability-online'],
    'read-no-apply-wait': ['linearizability-online'],
    'read-claims-its-index': ['linearizability'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const writer = cluster.client();
    const reader = cluster.client();

    world.tell('Node 1 leads, and all nodes have applied the first write of x.');
    cluster.stand(1, [2, 3]);
    writer.ask(1, put('x', 'old'));
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'all nodes have the first write',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      ['old', 'old', 'old'],
    );

    world.tell('The second write is committed with node 2. Node 3 has not received it yet.');
    const write = writer.ask(1, put('x', 'new'));
    cluster.letTalk(1, 2);
    world.expect('the write succeeds', [write.outcome, cluster.value(3, 'x')], [null, 'old']);

    world.tell(
      'Another client reads from node 3. ' +
        'Node 3 asks node 1 for a read index, and node 1 checks with node 2 that it still leads.',
    );
    const asked = reader.ask(3, read('x', 'follower'));
    cluster.deliver({ from: 3, to: 1, kind: 'readIndex' });
    world.expect('node 1 has not answered node 3 yet', cluster.messages({ kind: 'readIndexReply' }), []);
    cluster.letTalk(1, 2);
    const [reply] = cluster.messages({ from: 1, to: 3, kind: 'readIndexReply' });
    world.expect(
      'now it answers with index 3',
      reply?.message.type === 'readIndexReply' ? reply.message.readIndex : null,
      3,
    );

    world.tell('The read index arrives before the entries, so node 3 is still behind.');
    cluster.deliver({ from: 1, to: 3, kind: 'readIndexReply' });
    world.expect('the read waits', asked.outcome, 'no answer');

    world.tell('The entries and the new commit index arrive.');
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    world.expect('the read returns the second write', asked.outcome, 'new');
  },
});
