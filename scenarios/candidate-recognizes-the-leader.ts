/**
 * A candidate that lost the election learns this from the winner.
 *
 * "While waiting for votes, a candidate may receive an AppendEntries RPC from another server claiming to be
 * leader. If the leader's term is at least as large as the candidate's current term, then the candidate
 * recognizes the leader as legitimate and returns to follower state" (§5.2). The same holds for a node that
 * asks for pre-votes (dissertation §9.6). With `--break candidate-ignores-ae` it ignores the leader. Then it
 * can never recover: the other nodes follow the leader and refuse their votes, and it accepts no entries.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'candidate-recognizes-the-leader',
  title: 'A candidate that hears from the leader of its term follows it, and so does a node that asks for pre-votes',
  source: 'Raft §5.2; dissertation §9.6',
  brokenBy: { 'candidate-ignores-ae': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, network: 'held', settings: { preVote: true } });
    world.tell('There is no leader. Nodes 1 and 2 ask for pre-votes and get them. Both start an election for term 1.');
    for (const candidate of [1, 2]) {
      cluster.timeout(candidate);
      cluster.deliverAll({ from: candidate, to: [3, 4] });
      cluster.deliverAll({ from: [3, 4], to: candidate });
    }
    world.expect('both are candidates', [cluster.role(1), cluster.role(2)], ['candidate', 'candidate']);

    world.tell('Node 1 gets the votes of 3, 4 and 5 and tells all nodes that it is the leader.');
    cluster.deliverAll({ from: 1, to: [3, 4, 5], kind: 'requestVote' });
    cluster.deliverAll({ from: [3, 4, 5], to: 1, kind: 'requestVoteReply' });
    world.expect('node 1 leads term 1', cluster.leadersOf(1), [1]);
    cluster.deliverAll({ from: 1, to: [2, 3, 4, 5], kind: 'appendEntries' });
    world.expect('node 2 is a follower', cluster.role(2), 'follower');
    world.expect('it has appended the no-op of node 1', cluster.log(2), [1]);

    world.tell('Node 5 misses some heartbeats and asks for pre-votes. Then it hears from node 1 again.');
    cluster.timeout(5);
    cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 5);
    world.expect('it appends the entries of node 1', cluster.log(5), [1, 1]);

    world.tell('All messages are delivered. The others refuse their pre-votes, and node 5 no longer asks for them.');
    cluster.letTalk(...cluster.nodes);
    world.expect(
      'all nodes have the same log',
      cluster.logs(),
      cluster.nodes.map(() => [1, 1]),
    );
    world.expect(
      'no node has started another term',
      cluster.nodes.map((node) => cluster.term(node)),
      [1, 1, 1, 1, 1],
    );
  },
});
