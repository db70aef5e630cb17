/**
 * A node votes, crashes, and receives another vote request in the same term.
 *
 * A vote is valid for the whole term. So a node writes it to disk before it sends it ("updated on stable
 * storage before responding to RPCs", Figure 2), and still knows it after a restart. If it forgot the vote,
 * two candidates could each get a majority in the same term, and both would lead:
 * `--break vote-not-persisted`. The term must be on disk too: `--break term-not-persisted`.
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'double-vote-after-a-crash',
  title: 'A node does not vote twice in a term, even if it crashes in between',
  source: 'Raft §5.2, Fig. 2; dissertation §3.8',
  brokenBy: {
    'vote-not-persisted': ['election-safety', 'one-vote-per-term'],
    'term-not-persisted': ['election-safety', 'one-vote-per-term'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });

    world.tell(
      'Nodes 1 and 3 both start an election for term 1. The request of node 1 reaches node 2 first and gets its vote.',
    );
    cluster.timeout(1);
    cluster.timeout(3);
    cluster.deliver({ from: 1, to: 2, kind: 'requestVote' });
    cluster.deliver({ from: 2, to: 1, kind: 'requestVoteReply' });
    world.expect('node 1 leads term 1', cluster.leadersOf(1), [1]);

    world.tell('Node 2 crashes and restarts. It has lost its memory, but not its disk.');
    cluster.crash(2);
    cluster.restart(2);
    world.expect('node 2 still knows its term', cluster.term(2), 1);
    world.expect('node 2 still knows its vote', cluster.votedFor(2), 1);

    world.tell('Now the request of node 3 arrives.');
    cluster.deliver({ from: 3, to: 2, kind: 'requestVote' });
    cluster.deliver({ from: 2, to: 3, kind: 'requestVoteReply' });
    world.expect('node 3 does not lead', cluster.role(3), 'candidate');
    world.expect('term 1 has one leader', cluster.leadersOf(1), [1]);
  },
});
