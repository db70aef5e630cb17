/**
 * The only voter leads for a long time without hearing from anybody, until a new voter deposes it.
 *
 *   node 1   the only voter, leads and adds node 2
 *   node 2   knows that it was added, but can't tell node 1
 *
 * A leader does not wait for messages. So the long silence of node 1 is no sign that nobody stands for election when
 * the leader is needed again.
 */
import { addLearner, changeVoters, scenario } from 'whitewater';

export default scenario({
  name: 'lone-leader-is-deposed',
  title: 'The only voter leads for a long time, and is then deposed by the node that it adds',
  source: 'Raft §5.2, §6',

  play(world) {
    const cluster = world.cluster({ nodes: 2, voters: [1], settings: { preVote: false, checkQuorum: false } });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    cluster.run(100);
    const learner = cluster.propose(1, addLearner(2));
    cluster.until('node 2 is a learner', () => learner.answer?.type === 'ok', { withinMs: 1000 });
    cluster.run(100);

    world.tell(
      'Node 2 receives the change, but its answers are lost. Then it hears nothing more, and stands for election.',
    );
    cluster.cut(2, 1, { forMs: 2000 });
    cluster.propose(1, changeVoters([1, 2]));
    cluster.run(1990);
    world.expect(
      'the change is not committed',
      cluster.configuration(2).voters.length === 2 && cluster.commitIndex(1) < cluster.lastIndex(1),
    );
    cluster.cut(1, 2, { forMs: 2000 });
    cluster.until('node 1 is a follower', () => cluster.role(1) === 'follower', { withinMs: 2000 });
    world.expect('both elect a leader and answer again', cluster.recover({ withinMs: 3000 }));
  },
});
