/**
 * The bug of 2015 in single-server membership changes, part 3 of 3: two leaders remove each other.
 *
 *   C = {1,2,3,4}      term 1           term 2                  term 3
 *   S1, leads term 1   removes 2: D     (down)                  wins with 1, 4 of D = {1,3,4}
 *   S2, leads term 2                    removes 1: E, then x    E = {2,3,4}: x is on 2 and 3
 *
 * Nodes 1 and 4 are a majority of D, and 2 and 3 are a majority of E. They have no node in common. Only S1
 * has D in its log. Nodes use the newest configuration in their log, whether it is committed or not, so S1
 * needs only two of three votes.
 *
 * The rule of the erratum: a leader starts a change only after it has committed an entry of its own term. For
 * this, S2 needs three nodes of C = {1,2,3,4}. Then S1 cannot find two voters of D whose logs are not newer
 * than its own. `membership-bug-add-and-remove` explains the rule in detail.
 */
import { put, removeNode, scenario } from 'whitewater';

export default scenario({
  name: 'membership-bug-two-removes',
  title: 'A new leader changes the membership only after it has committed an entry of its own term: two removals',
  source: 'Raft dissertation §4.1, and its erratum of 2015',
  brokenBy: {
    'single-no-term-commit': [
      'configuration',
      'leader-completeness',
      'state-machine-safety',
      'committed-is-for-ever',
      'committed-on-quorum',
    ],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 4, network: 'held' });
    const client = cluster.client();

    world.tell('S1 leads term 1. It removes node 2, and crashes before any other node receives this entry.');
    cluster.stand(1, [2, 3, 4]);
    cluster.letTalk(1, 2, 3, 4);
    world.expect('S1 has committed an entry of its term', cluster.commitIndex(1), 1);
    cluster.propose(1, removeNode(2));
    cluster.crash(1);
    cluster.dropAll({ from: 1 });
    world.expect('D is on the disk of S1', cluster.configuration(1).voters, [1, 3, 4]);

    world.tell(
      'S2 does not know of its removal and wins term 2 with nodes 3 and 4. It is immediately asked to remove node 1.',
    );
    cluster.stand(2, [3, 4]);
    world.expect('S2 leads term 2', cluster.leadersOf(2), [2]);
    const change = cluster.propose(2, removeNode(1));
    world.expect('S2 refuses', change.outcome, 'refused: no-entry-of-this-term-committed');
    const write = client.ask(2, put('x', 'kept'));
    cluster.letTalk(2, 3);
    world.expect('a write of a client is on two of four nodes, which is not enough', write.outcome, 'no answer');

    world.tell(
      'S2 is isolated, and S1 restarts. In its second election it gets the vote of node 4. ' +
        'With its own vote, it has two of three.',
    );
    cluster.dropAll({ from: 2 });
    cluster.restart(1);
    cluster.stand(1, [4]);
    cluster.stand(1, [4]);
    world.expect('S1 leads term 3', cluster.leadersOf(3), [1]);

    world.tell('S1 makes the logs of 3 and 4 equal to its own, which completes the removal of node 2.');
    const next = client.ask(1, put('y', 1));
    cluster.heartbeat(1);
    cluster.letTalk(1, 3, 4);
    cluster.heartbeat(1);
    cluster.letTalk(1, 3, 4);
    world.expect('a write in term 3 succeeds', next.outcome, null);
    world.expect(
      'the logs of nodes 1, 3 and 4 are equal',
      [1, 3, 4].map((node) => cluster.log(node)),
      [
        [1, 1, 3, 3],
        [1, 1, 3, 3],
        [1, 1, 3, 3],
      ],
    );
    world.expect('the write on S2 was never acknowledged', write.outcome, 'no answer');
  },
});
