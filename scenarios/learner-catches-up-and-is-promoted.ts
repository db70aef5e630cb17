/**
 * A new node first joins as a learner, and becomes a voter later.
 *
 * A new node has no entries. If it became a voter immediately, it would count from the first moment. A
 * cluster of three voters and one such node needs three nodes to commit an entry. If one of the old voters is
 * down, nothing is committed until the new node has caught up, which may take hours. So it first joins as a
 * learner: it receives the log, but does not count for elections or commits. When it has nearly caught up, it
 * is promoted (dissertation §4.2.1).
 *
 * With `--break learner-in-quorum`, learners count, so entries are committed that only one voter has. With
 * `--break learner-wont-vote`, a node refuses to vote until it has received the entry that makes it a voter.
 * But the other nodes may need its vote before that (§4.1).
 */
import { addLearner, promoteLearner, put, scenario } from 'whitewater';

export default scenario({
  name: 'learner-catches-up-and-is-promoted',
  title: 'A learner receives the log but does not count, and becomes a voter when it has caught up',
  source: 'Raft dissertation §4.2.1, §4.1',
  brokenBy: { 'learner-in-quorum': ['commit-is-justified', 'committed-on-quorum'], 'learner-wont-vote': [] },

  play(world) {
    const cluster = world.cluster({
      nodes: 5,
      voters: [1, 2, 3],
      network: 'held',
      settings: { maxBatchEntries: 4, maxInFlight: 1 },
    });

    world.tell('Node 1 leads the voters 1, 2 and 3, and has committed twelve writes.');
    cluster.stand(1, [2, 3]);
    for (let i = 1; i <= 12; i++) cluster.propose(1, put('x', i));
    cluster.letTalk(1, 2, 3);
    world.expect('they are committed', cluster.commitIndex(1), 13);

    world.tell('Nodes 4 and 5 join as learners. They have not received anything yet.');
    const joined = [4, 5].map((node) => {
      const change = cluster.propose(1, addLearner(node));
      cluster.letTalk(1, 2, 3);
      return change.outcome;
    });
    world.expect(
      'both are learners',
      [joined, cluster.configuration(1)],
      [[null, null], { voters: [1, 2, 3], oldVoters: null, learners: [4, 5] }],
    );
    const early = cluster.propose(1, promoteLearner(4));
    world.expect('it is too early to promote node 4', early.outcome, 'refused: not-caught-up');

    world.tell('They receive the log, four entries at a time.');
    cluster.letTalk(1, 4, 5);
    world.expect(
      'they have the whole log',
      [4, 5].map((node) => cluster.lastIndex(node)),
      [15, 15],
    );

    world.tell(
      'A client writes. Node 1 and both learners have the entry. ' +
        'These are three of five nodes, but only one of three voters.',
    );
    const write = cluster.propose(1, put('x', 'new'));
    cluster.letTalk(1, 4, 5);
    world.expect('it is not committed', [cluster.commitIndex(1), write.outcome], [15, 'no answer']);
    cluster.letTalk(1, 2);
    world.expect('with node 2 it is committed', [cluster.commitIndex(1), write.outcome], [16, null]);

    world.tell('Node 4 is promoted. Nodes 2 and 3 receive this entry, but node 4 does not.');
    const promoted = cluster.propose(1, promoteLearner(4));
    cluster.letTalk(1, 2, 3);
    world.expect('the change succeeds', [promoted.outcome, cluster.configuration(2).voters], [null, [1, 2, 3, 4]]);
    world.expect('node 4 still believes that it is a learner', cluster.configuration(4).learners, [4, 5]);

    world.tell(
      'Node 1 crashes. Node 2 needs three of four votes, so it needs node 4. ' +
        'Node 4 votes although it does not know that it is a voter.',
    );
    cluster.crash(1);
    cluster.dropAll({ from: 1 });
    cluster.stand(2, [3, 4]);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    cluster.letTalk(2, 3, 4, 5);
    world.expect('node 4 knows that it is a voter', cluster.configuration(4).voters, [1, 2, 3, 4]);
  },
});
