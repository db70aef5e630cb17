/**
 * A leader removes itself from the cluster and completes this change.
 *
 * Nodes use the newest configuration in their log, whether it is committed or not. So after the leader has
 * appended the configuration that removes it, it leads a cluster of which it is not a member. It sends
 * entries to the other nodes, but does not count itself when it commits them (Raft §6). When the change is
 * committed, it tells the others and steps down. It cannot step down earlier, because until then it may be
 * the only node that has the entry, and the only one that can win an election.
 *
 * With `--break config-at-apply`, it uses the old configuration until the new one is committed. Then nodes 1
 * and 2 are enough to commit it.
 */
import { put, removeNode, scenario } from 'whitewater';

export default scenario({
  name: 'removed-leader-steps-down',
  title: 'A leader that is removed continues to lead until its removal is committed, but does not count itself',
  source: 'Raft §6; dissertation §4.2.2',
  brokenBy: { 'config-at-apply': ['configuration', 'commit-is-justified'], 'change-not-made': ['changes-take-effect'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });

    world.tell('Node 1 leads and is asked to remove itself.');
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    const change = cluster.propose(1, removeNode(1));
    world.expect('it uses the voters 2 and 3', cluster.configuration(1).voters, [2, 3]);
    world.expect('it still leads', cluster.role(1), 'leader');

    world.tell(
      'Node 2 has the entry too. This would be two of the three old voters, but it is only one of the two new voters.',
    );
    cluster.letTalk(1, 2);
    world.expect('it is not committed', [cluster.commitIndex(1), change.outcome], [1, 'no answer']);
    const write = cluster.propose(1, put('x', 1));
    world.expect('node 1 still accepts writes', [cluster.lastIndex(1), write.outcome], [3, 'no answer']);

    world.tell('Node 3 has the entry too.');
    cluster.deliver({ from: 1, to: 3, kind: 'appendEntries' });
    cluster.deliver({ from: 3, to: 1, kind: 'appendEntriesReply' });
    world.expect('the change succeeds', change.outcome, null);
    world.expect('node 1 steps down', cluster.role(1), 'follower');
    world.expect('the outcome of the write is unknown', write.outcome, 'unknown');

    world.tell('Before it stepped down, it told nodes 2 and 3 that the change is committed.');
    cluster.deliverAll({ from: 1, to: [2, 3] });
    world.expect(
      'they know that it is committed',
      [2, 3].map((node) => cluster.commitIndex(node) >= 2),
      [true, true],
    );

    world.tell('Node 2 becomes leader. The last write is on its disk, so it commits it too.');
    cluster.dropAll();
    cluster.stand(2, [3]);
    cluster.letTalk(2, 3);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    world.expect('the write took effect after all', cluster.value(2, 'x'), 1);

    world.tell(
      'Node 1 receives no more messages. ' +
        'When its election timer fires, it starts no election, because it is not a voter.',
    );
    cluster.timeout(1);
    world.expect('it is a follower of term 1', [cluster.role(1), cluster.term(1)], ['follower', 1]);
  },
});
