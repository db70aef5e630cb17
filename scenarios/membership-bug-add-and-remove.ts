/**
 * The bug of 2015 in single-server membership changes, part 1 of 3: one leader adds a node, and the next
 * removes one.
 *
 *   C = {1,2,3,4}      term 1              term 2                  term 3
 *   S1, leads term 1   adds 5: D           (isolated)              wins with 1, 4, 5 of D
 *   S2, leads term 2                       removes 1: E, then x    overwrites E and x
 *
 * A change that adds or removes a single voter needs no joint configuration, because each majority of the old
 * configuration has a node in common with each majority of the new one (dissertation §4.1). This is true for
 * C and D, and for C and E. But it is not true for D = {1,2,3,4,5} and E = {2,3,4}: nodes 1, 4 and 5 are a
 * majority of D, and 2 and 3 are a majority of E. So S2 must not start change E while D could still be
 * committed. S2 does not know of D. But when an entry of *its own term* is committed, a majority of C has it,
 * and S1 can no longer win. So leaders must wait for that. An erratum of 2015 added this rule
 * to the dissertation.
 *
 * With the rule, S2 refuses the change, and the write waits for a majority of C. Without it
 * (`--break single-no-term-commit`), the write is committed, acknowledged, and then lost.
 */
import { addVoter, put, removeNode, scenario } from 'whitewater';

export default scenario({
  name: 'membership-bug-add-and-remove',
  title: 'A new leader changes the membership only after it has committed an entry of its own term: add and remove',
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
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3, 4], network: 'held' });
    const client = cluster.client();

    world.tell('S1 leads term 1 with the voters 1 to 4, and its first entry is committed on all nodes.');
    cluster.stand(1, [2, 3, 4]);
    cluster.letTalk(1, 2, 3, 4);
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3, 4);
    world.expect(
      'index 1 is committed on all four',
      [1, 2, 3, 4].map((node) => cluster.commitIndex(node)),
      [1, 1, 1, 1],
    );

    world.tell(
      'S1 adds node 5. This is allowed, because it has committed an entry of its term. ' +
        'The new configuration D reaches only node 5.',
    );
    cluster.propose(1, addVoter(5));
    cluster.letTalk(1, 5);
    cluster.crash(1);
    cluster.dropAll({ from: 1 });
    world.expect(
      'S1 and node 5 use D',
      [1, 5].map((node) => cluster.configuration(node).voters),
      [
        [1, 2, 3, 4, 5],
        [1, 2, 3, 4, 5],
      ],
    );
    world.expect('the others do not know of D', cluster.configuration(4).voters, [1, 2, 3, 4]);

    world.tell(
      'S1 is down. S2 wins term 2 with nodes 3 and 4. ' +
        'Before its first entry has reached another node, it is asked to remove node 1.',
    );
    cluster.stand(2, [3, 4]);
    world.expect('S2 leads term 2', cluster.leadersOf(2), [2]);
    const change = cluster.propose(2, removeNode(1));
    world.expect('S2 refuses', change.outcome, 'refused: no-entry-of-this-term-committed');

    world.tell('A client writes x. S2 reaches only node 3, so two of four nodes have the write.');
    const write = client.ask(2, put('x', 'kept'));
    cluster.letTalk(2, 3);
    world.expect('the client has no answer yet', write.outcome, 'no answer');

    world.tell(
      'S2 is isolated, and S1 restarts. In term 2, node 4 has voted for S2. In term 3, nodes 4 and 5 vote for S1.',
    );
    cluster.dropAll({ from: 2 });
    cluster.restart(1);
    cluster.stand(1, [4, 5]);
    cluster.stand(1, [4, 5]);
    world.expect('S1 leads term 3 with a majority of D', cluster.leadersOf(3), [1]);

    world.tell(
      'S1 makes all logs equal to its own. ' +
        'It overwrites the entries of S2, which is correct because they were never acknowledged.',
    );
    client.ask(1, put('y', 1));
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3, 4, 5);
    world.expect('the client of S2 is told that the outcome is unknown', write.outcome, 'unknown');
    cluster.heartbeat(1);
    cluster.letTalk(1, 2, 3, 4, 5);
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => [1, 1, 3, 3]),
    );
    world.expect(
      'node 5 is a member of the cluster',
      cluster.nodes.map((node) => cluster.configuration(node).voters),
      cluster.nodes.map(() => [1, 2, 3, 4, 5]),
    );
  },
});
