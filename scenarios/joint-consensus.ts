/**
 * Joint consensus changes any set of voters to any other, here from {1,2,3} to {3,4,5}.
 *
 *          Cold          Cold and Cnew       Cnew
 *   log    ... ──────────── joint ───────────── new ──────
 *   needs  2 of 1,2,3    2 of 1,2,3 and      2 of 3,4,5
 *                        2 of 3,4,5
 *
 * The change consists of two log entries. After the first one, elections and commits need a majority of the
 * old voters *and* a majority of the new ones. When this entry is committed, the old voters can no longer
 * decide anything alone. So the leader appends the second entry, and after that the new voters are enough
 * (Raft §6).
 *
 * Nodes 3, 4 and 5 are a majority of the new voters, and three of all five nodes. Still they are not enough:
 * nodes 1 and 2 may not know of the change and elect a leader that does not know of it either.
 * `--break joint-union` counts a single majority of all voters, and `--break joint-new-only` asks only the
 * new ones.
 */
import { changeVoters, put, scenario } from 'whitewater';

export default scenario({
  name: 'joint-consensus',
  title: 'In a joint configuration, decisions need a majority of the old voters and a majority of the new ones',
  source: 'Raft §6, Fig. 11; dissertation §4.3',
  brokenBy: {
    'joint-union': ['commit-is-justified', 'leader-completeness', 'state-machine-safety'],
    'joint-new-only': ['commit-is-justified', 'leader-completeness', 'state-machine-safety'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held' });
    const client = cluster.client();

    world.tell('Node 3 leads term 1 with the voters 1, 2 and 3. An operator asks it to change them to 3, 4 and 5.');
    cluster.stand(3, [1, 2]);
    cluster.letTalk(1, 2, 3);
    const first = cluster.propose(3, changeVoters([3, 4, 5]));
    world.expect('node 3 uses the joint configuration from now on', cluster.configuration(3), {
      voters: [3, 4, 5],
      oldVoters: [1, 2, 3],
      learners: [],
    });

    world.tell(
      'The joint configuration reaches nodes 4 and 5, which makes a majority of the new voters. A client writes.',
    );
    const write = client.ask(3, put('x', 'new'));
    cluster.letTalk(3, 4, 5);
    world.expect('three of five nodes have it, but it is not committed', cluster.commitIndex(3), 1);
    world.expect('the client has no answer yet', write.outcome, 'no answer');

    world.tell(
      'Nodes 1 and 2 do not know of the change. Node 1 starts an election for term 2 and needs two of three votes.',
    );
    cluster.dropAll({ from: 3 });
    cluster.stand(1, [2]);
    world.expect('node 1 leads term 2', cluster.leadersOf(2), [1]);
    const other = client.ask(1, put('x', 'old'));
    cluster.letTalk(1, 2);
    world.expect('it commits another write', other.outcome, null);

    world.tell(
      'Node 3 learns of term 2. ' +
        'Its change and its write are replaced, which is correct because neither was acknowledged.',
    );
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'the logs of nodes 1, 2 and 3 are equal',
      [1, 2, 3].map((node) => cluster.log(node)),
      [
        [1, 2, 2],
        [1, 2, 2],
        [1, 2, 2],
      ],
    );
    world.expect(
      'the answer to both requests is that the outcome is unknown',
      [first.outcome, write.outcome],
      ['unknown', 'unknown'],
    );

    world.tell(
      'The operator asks node 1 for the change. Nodes 1 and 3 have the joint entry: ' +
        'two old voters, but only one new voter.',
    );
    const second = cluster.propose(1, changeVoters([3, 4, 5]));
    const jointAt = cluster.lastIndex(1);
    cluster.letTalk(1, 3);
    world.expect('it is not committed', cluster.commitIndex(1) < jointAt);

    world.tell(
      'With node 4, there are two of each. ' +
        'The entry is committed, and the leader immediately appends the new configuration.',
    );
    cluster.letTalk(1, 4);
    world.expect('the joint configuration is committed', cluster.commitIndex(1), jointAt);
    world.expect('the new configuration follows', cluster.configuration(1), {
      voters: [3, 4, 5],
      oldVoters: null,
      learners: [],
    });
    world.expect('the operator has no answer yet', second.outcome, 'no answer');

    world.tell(
      'From now on, two of nodes 3, 4 and 5 are enough. ' +
        'Node 1 is not one of them, so it steps down when the change is committed.',
    );
    cluster.letTalk(1, 3, 4);
    world.expect('the change succeeds', second.outcome, null);
    world.expect('node 1 is no longer the leader', cluster.role(1), 'follower');
    cluster.stand(3, [4, 5]);
    world.expect('node 3 leads term 3', cluster.leadersOf(3), [3]);
    const last = client.ask(3, put('x', 'newest'));
    cluster.letTalk(3, 4, 5);
    world.expect('the new voters can commit writes alone', last.outcome, null);
  },
});
