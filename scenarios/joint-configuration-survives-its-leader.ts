/**
 * A leader starts a change of the voters and crashes. The next leader completes it.
 *
 * A configuration is an entry of the log, so an election treats it like any other entry: if it is committed,
 * it stays; if not, it may be replaced. The new leader finds a joint configuration in its log and uses it,
 * like all nodes that have it. It commits it together with an entry of its own term, and then appends the new
 * configuration (Raft §6). The operator need not repeat the request.
 *
 * The election already needs both majorities. `--break joint-union` and `--break joint-new-only` show
 * elections that are won with fewer votes.
 */
import { changeVoters, put, scenario } from 'whitewater';

export default scenario({
  name: 'joint-configuration-survives-its-leader',
  title: 'The next leader completes a change of the voters',
  source: 'Raft §6; dissertation §4.3',
  brokenBy: { 'joint-union': ['one-vote-per-term'], 'joint-new-only': ['one-vote-per-term'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held' });

    world.tell('Node 1 leads the voters 1, 2 and 3, and starts to change them to 3, 4 and 5.');
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    const change = cluster.propose(1, changeVoters([3, 4, 5]));
    world.tell(
      'The joint configuration reaches nodes 2, 4 and 5. Then node 1 crashes before it gets an acknowledgement.',
    );
    cluster.deliverAll({ from: 1, to: 2 });
    for (const node of [4, 5]) {
      // They reject the first message because their logs are empty, and then get all entries.
      cluster.deliver({ from: 1, to: node });
      cluster.deliver({ from: node, to: 1 });
      cluster.deliver({ from: 1, to: node });
    }
    cluster.crash(1);
    cluster.dropAll();
    const joint = { voters: [3, 4, 5], oldVoters: [1, 2, 3], learners: [] };
    world.expect(
      'nodes 2, 4 and 5 use the joint configuration',
      [2, 4, 5].map((node) => cluster.configuration(node)),
      [joint, joint, joint],
    );

    world.tell(
      'Node 4 starts an election. It has the votes of 4 and 5: two of the three new voters, but none of the old ones.',
    );
    cluster.stand(4, [5]);
    world.expect('that is not enough', cluster.role(4), 'candidate');
    world.tell('Node 1 is down, so node 4 needs both remaining old voters, 2 and 3.');
    cluster.deliverAll({ from: 4, to: 3 });
    cluster.deliverAll({ from: 3, to: 4 });
    world.expect('with node 3 it has all new voters, but only one old voter', cluster.role(4), 'candidate');
    cluster.deliverAll({ from: 4, to: 2 });
    cluster.deliverAll({ from: 2, to: 4 });
    world.expect('with node 2 it has two old voters, and leads term 2', cluster.leadersOf(2), [4]);

    world.tell('Node 4 commits the joint configuration with both majorities, and then appends the new configuration.');
    cluster.letTalk(2, 3, 4, 5);
    cluster.heartbeat(4);
    cluster.letTalk(2, 3, 4, 5);
    const next = { voters: [3, 4, 5], oldVoters: null, learners: [] };
    world.expect(
      'nodes 3, 4 and 5 use the new configuration',
      [3, 4, 5].map((node) => cluster.configuration(node)),
      [next, next, next],
    );
    world.expect('the operator got no answer, because node 1 crashed', change.outcome, 'no answer');

    world.tell('Node 1 restarts. It is no longer a member, so it receives no messages.');
    cluster.restart(1);
    const write = cluster.propose(4, put('x', 1));
    cluster.letTalk(3, 4, 5);
    world.expect('a write succeeds', write.outcome, null);
    world.expect('node 1 does not receive it', cluster.lastIndex(1) < cluster.lastIndex(4));
  },
});
