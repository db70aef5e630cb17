/**
 * A second membership change must wait until the first one is committed.
 *
 *   C = {1,2,3}    C' = {1,2,3,4}    C'' = {1,2,3,4,5}
 *
 * Majorities of C and C' have a node in common, and so have those of C' and C''. But nodes 2 and 3 are a
 * majority of C, and 1, 4 and 5 are a majority of C''. If the leader started the second change before C' is
 * committed, some nodes could still use C while others already use C''. So a leader starts a change only
 * after the previous one is committed (dissertation §4.1). Then a majority uses C', and nodes that use C can
 * no longer decide anything alone.
 */
import { addVoter, put, scenario } from 'whitewater';

export default scenario({
  name: 'two-changes-at-once',
  title: 'A membership change must wait until the previous one is committed',
  source: 'Raft dissertation §4.1',
  brokenBy: { 'two-pending': ['configuration', 'leader-completeness', 'state-machine-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held' });
    const client = cluster.client();

    world.tell(
      'Node 1 leads term 1 with the voters 1, 2 and 3. It adds node 4, but nodes 2 and 3 do not receive this entry.',
    );
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    const first = cluster.propose(1, addVoter(4));
    cluster.letTalk(1, 4);
    world.expect(
      'two of four nodes have the change, so it is not committed',
      [first.outcome, cluster.commitIndex(1)],
      ['no answer', 1],
    );

    world.tell('Node 1 is asked to add node 5 too.');
    const second = cluster.propose(1, addVoter(5));
    world.expect('it refuses a second change', second.outcome, 'refused: change-in-progress');
    const write = client.ask(1, put('x', 'one'));
    cluster.letTalk(1, 4, 5);
    world.expect('a write is not committed either', write.outcome, 'no answer');

    world.tell(
      'Nodes 2 and 3 do not hear from a leader. Node 2 wins term 2 with two of three votes and commits a write.',
    );
    cluster.dropAll({ from: 1 });
    cluster.stand(2, [3]);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    const other = client.ask(2, put('x', 'two'));
    cluster.letTalk(2, 3);
    world.expect('the write succeeds', other.outcome, null);

    world.tell('Node 1 learns of term 2. Its change was not committed and is replaced.');
    cluster.heartbeat(2);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'the operator and the client are told that the outcome is unknown',
      [first.outcome, write.outcome],
      ['unknown', 'unknown'],
    );
    world.expect('node 1 uses the voters 1, 2 and 3 again', cluster.configuration(1).voters, [1, 2, 3]);

    world.tell('Both nodes are added, one after the other.');
    const again = cluster.propose(2, addVoter(4));
    cluster.letTalk(1, 2, 3, 4);
    const last = cluster.propose(2, addVoter(5));
    cluster.letTalk(...cluster.nodes);
    world.expect('both changes succeed', [again.outcome, last.outcome], [null, null]);
    cluster.heartbeat(2);
    cluster.letTalk(...cluster.nodes);
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => [1, 2, 2, 2, 2]),
    );
  },
});
