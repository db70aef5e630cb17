/**
 * A request to take over the leadership arrives in the next term.
 *
 * Node 1 asks node 2 to start an election at once, but the message is slow. Meanwhile node 3 becomes leader of
 * term 2 with the vote of node 2. The request belongs to term 1, so node 2 must ignore it. With
 * `--break takes-over-in-old-term`, node 2 starts an election in the term after that of the request. This is term
 * 2, in which it has already voted.
 */
import { scenario, transferLeadership } from 'whitewater';

export default scenario({
  name: 'late-request-to-take-over',
  title: 'A node ignores a request to take over that belongs to an earlier term',
  source: 'Raft dissertation §3.10; Raft §5.2',
  brokenBy: { 'takes-over-in-old-term': ['one-vote-per-term'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2, 3);

    world.tell(
      'Node 1 leads term 1, and an operator asks it to transfer its leadership to node 2. The request is slow.',
    );
    cluster.propose(1, transferLeadership(2));
    world.expect('the request is in transit', cluster.messages({ from: 1, to: 2, kind: 'timeoutNow' }).length, 1);

    world.tell('Node 3 starts an election and wins it with the vote of node 2.');
    cluster.stand(3, [2]);
    world.expect('node 3 leads term 2', cluster.leadersOf(2), [3]);

    world.tell('The request arrives.');
    cluster.deliver({ from: 1, to: 2, kind: 'timeoutNow' });
    world.expect('node 2 does not start an election', [cluster.role(2), cluster.term(2)], ['follower', 2]);
    world.expect('it keeps its vote', cluster.votedFor(2), 3);
  },
});
