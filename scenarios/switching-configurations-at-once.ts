/**
 * Voters cannot be exchanged in a single step: there could be two leaders in one term.
 *
 *   Cold = {1,2,3}           S1 uses Cold and gets the votes of 1 and 2
 *   Cnew = {1,2,3,4,5}       S4 uses Cnew and gets the votes of 3, 4 and 5
 *
 * Nodes cannot all switch to a new configuration at the same moment. For a while, some use Cold and others
 * Cnew. If two voters are added at once, a majority of Cold and a majority of Cnew may have no node in
 * common.
 *
 * Joint consensus (§6) adds a configuration in between that needs *both* majorities, so a node that uses it
 * cannot win without a majority of Cold. With `--break direct-switch` this step is left out.
 */
import { changeVoters, put, scenario } from 'whitewater';

export default scenario({
  name: 'switching-configurations-at-once',
  title: 'A joint configuration prevents two leaders in one term when a cluster grows from three to five voters',
  source: 'Raft §6, Fig. 10; dissertation §4.3',
  brokenBy: { 'direct-switch': ['configuration', 'election-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, voters: [1, 2, 3], network: 'held' });

    world.tell('S3 leads term 1 with the voters 1, 2 and 3, and index 1 is committed.');
    cluster.stand(3, [1, 2]);
    cluster.letTalk(1, 2, 3);
    world.expect('the logs', cluster.logs(), [[1], [1], [1], [], []]);

    world.tell('The operator asks for five voters. The new entry reaches nodes 4 and 5, but not 1 and 2.');
    const change = cluster.propose(3, changeVoters([1, 2, 3, 4, 5]));
    cluster.letTalk(3, 4, 5);
    cluster.dropAll({ from: 3 });
    world.expect('node 4 uses the joint configuration', cluster.configuration(4), {
      voters: [1, 2, 3, 4, 5],
      oldVoters: [1, 2, 3],
      learners: [],
    });
    world.expect('node 1 uses the old configuration', cluster.configuration(1), {
      voters: [1, 2, 3],
      oldVoters: null,
      learners: [],
    });

    world.tell('S1 and S4 both start an election for term 2. S1 has the votes of 1 and 2, which are two of three.');
    cluster.stand(1, [2]);
    world.expect('S1 leads term 2', cluster.leadersOf(2), [1]);

    world.tell(
      'S4 has the votes of 3, 4 and 5. These are three of the five new voters, but only one of the three old voters.',
    );
    cluster.stand(4, [3, 5]);
    world.expect('S3 and S5 did vote for it', [cluster.votedFor(3), cluster.votedFor(5)], [4, 4]);
    world.expect('S4 does not become leader', cluster.role(4), 'candidate');
    world.expect('term 2 has one leader', cluster.leadersOf(2), [1]);

    world.tell(
      'S1 continues with the old configuration. On S3, the change is replaced by an entry of S1 and rolled back.',
    );
    cluster.dropAll({ from: 4 });
    cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 2, 3);
    world.expect('S3 uses the old configuration again', cluster.configuration(3).voters, [1, 2, 3]);
    world.expect('the operator is told that the outcome is unknown', change.outcome, 'unknown');

    world.tell('The operator asks S1 for the same change, and now it reaches all nodes.');
    const again = cluster.propose(1, changeVoters([1, 2, 3, 4, 5]));
    cluster.letTalk(...cluster.nodes);
    cluster.heartbeat(1);
    cluster.letTalk(...cluster.nodes);
    world.expect('the change succeeds', again.outcome, null);
    world.expect(
      'all five nodes use the new configuration',
      cluster.nodes.map((node) => cluster.configuration(node)),
      cluster.nodes.map(() => ({ voters: [1, 2, 3, 4, 5], oldVoters: null, learners: [] })),
    );
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => cluster.log(1)),
    );
  },
});
