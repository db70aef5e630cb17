/**
 * Two candidates of the same term split the votes, and neither wins.
 *
 * "If many followers become candidates at the same time, votes could be split so that no candidate obtains a
 * majority" (§5.2). Each node votes once in a term, for the first candidate that asks. Here nodes 1 and 2 get
 * two votes each, but need three. Then both time out. Election timeouts are random, so one of them times out
 * first and wins the next term.
 *
 * The network delivers every vote twice. Candidates must count voters, not messages. Otherwise both would
 * win: `--break dup-vote-count`.
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'split-vote',
  title: 'Two candidates split the votes of a term, and the next term has a leader',
  source: 'Raft §5.2, Fig. 5',
  brokenBy: { 'dup-vote-count': ['election-safety'], 'self-vote-unrecorded': ['election-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, network: 'held' });

    world.tell('Node 5, the last leader, is down. The election timeouts of nodes 1 and 2 expire at the same time.');
    cluster.crash(5);
    cluster.timeout(1);
    cluster.timeout(2);
    world.expect('both are candidates of term 1', [cluster.role(1), cluster.role(2)], ['candidate', 'candidate']);

    world.tell('The request of node 1 reaches node 3 first, and the request of node 2 reaches node 4 first.');
    cluster.duplicateNext(3, 1, 'requestVoteReply');
    cluster.duplicateNext(4, 2, 'requestVoteReply');
    cluster.deliver({ from: 1, to: 3 });
    cluster.deliver({ from: 2, to: 4 });
    cluster.deliver({ from: 1, to: 4 });
    cluster.deliver({ from: 2, to: 3 });
    cluster.deliver({ from: 1, to: 2 });
    cluster.deliver({ from: 2, to: 1 });
    world.expect(
      'each node voted once',
      cluster.nodes.map((node) => cluster.votedFor(node)),
      [1, 2, 1, 2, null],
    );

    world.tell('The replies arrive. Each vote arrives twice.');
    cluster.deliverAll({ kind: 'requestVoteReply' });
    world.expect('term 1 has no leader', cluster.leadersOf(1), []);
    world.expect('two of five votes are not enough', [cluster.role(1), cluster.role(2)], ['candidate', 'candidate']);

    world.tell('The timeout of node 2 expires first, and it starts an election for term 2.');
    cluster.stand(2, [1, 3, 4]);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    cluster.letTalk(1, 2, 3, 4);
    world.expect(
      'the others follow it',
      [1, 3, 4].map((node) => cluster.role(node)),
      ['follower', 'follower', 'follower'],
    );
  },
});
