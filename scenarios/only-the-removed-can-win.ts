/**
 * The cluster cannot continue without a node that is being removed.
 *
 *   index   1        2          3                            4
 *   S1      no-op    add S3     {1,3} and {1,2}, joint
 *   S2                          the same
 *   S3                          the same, as leader          {1,2}
 *
 * S3 leads a change that removes it: from {1,3} to {1,2}, through a joint configuration of both. When S3
 * crashes, no other node has received the new configuration. To win an election, S1 and S2 need a majority of
 * {1,3}, so they need the vote of S3. But S3 has a longer log and must refuse. So only S3 can win, although
 * it is not a member of the newest configuration in its log. This is why the dissertation lets any server
 * start an election, whether it is a member or not (§4.2.2).
 */
import { addVoter, changeVoters, scenario } from 'whitewater';

export default scenario({
  name: 'only-the-removed-can-win',
  title: 'A node starts an election although its newest configuration removes it, because only this node can win',
  source: 'Raft §6; dissertation §4.2.2',
  // With this mutant, a leader without followers commits nothing, so S1 can't add S3.
  brokenBy: { 'lone-voter-waits': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, voters: [1], network: 'held' });

    world.tell('S1 is the only member of the cluster. It adds S3, which becomes the leader.');
    cluster.stand(1, []);
    const added = cluster.propose(1, addVoter(3));
    cluster.letTalk(1, 3);
    world.expect('S3 is a member of the cluster', [added.outcome, cluster.configuration(3).voters], [null, [1, 3]]);
    cluster.stand(3, [1]);
    cluster.letTalk(1, 3);
    world.expect('S3 leads term 2', cluster.leadersOf(2), [3]);

    world.tell(
      'S3 is asked to replace itself by S2. ' +
        'The joint configuration is committed, but S3 crashes before another node gets the new one.',
    );
    cluster.propose(3, changeVoters([1, 2]));
    cluster.deliverAll({ from: 3, to: 2 });
    cluster.deliverAll({ from: 2, to: 3 });
    cluster.deliverAll({ from: 3, to: 2 });
    cluster.deliverAll({ from: 2, to: 3 });
    cluster.deliverAll({ from: 3, to: 1 });
    cluster.deliverAll({ from: 1, to: 3 });
    world.expect('S3 uses the new configuration', cluster.configuration(3), {
      voters: [1, 2],
      oldVoters: null,
      learners: [],
    });
    cluster.crash(3);
    cluster.dropAll();
    cluster.restart(3);
    world.expect(
      'S1 and S2 still use the joint configuration',
      [1, 2].map((node) => cluster.configuration(node).oldVoters),
      [
        [1, 3],
        [1, 3],
      ],
    );

    world.tell(
      'S1 starts an election. S2 votes for it, but S3 refuses because its log is longer. ' +
        'So S1 has only one of the two old voters.',
    );
    cluster.stand(1, [2, 3]);
    world.expect('there is no leader', cluster.leaders(), []);

    world.tell('S3 starts an election. In its newest configuration it needs the votes of S1 and S2, and gets both.');
    cluster.stand(3, [1, 2]);
    cluster.stand(3, [1, 2]);
    world.expect('S3 leads', cluster.leaders(), [3]);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'the change is committed, and S3 steps down',
      [cluster.leaders(), cluster.configuration(1).voters, cluster.configuration(2).voters],
      [[], [1, 2], [1, 2]],
    );
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2);
    world.expect('S1 and S2 continue without S3', cluster.leaders(), [1]);
  },
});
