/**
 * Votes arrive after the election that they were for.
 *
 * A vote is for one candidate in one term. A candidate whose election times out starts another one in the
 * next term. Votes of the old term do not count for the new one, because the voters may have voted for
 * another candidate in the meantime (`--break stale-vote-resp`).
 *
 * A pre-vote is not a vote. It only tells a node whether an election would make sense. A node can give
 * pre-votes to several others, and they promise nothing (dissertation §9.6). So they must never be counted as
 * votes, even if they arrive late (`--break prevote-as-vote`).
 */
import { scenario } from 'whitewater';

export default scenario({
  name: 'late-votes',
  title: 'Votes of an older term and pre-votes do not count as votes',
  source: 'Raft §5.2; dissertation §9.6; raft.tla DropStaleResponse',
  brokenBy: {
    'stale-vote-resp': ['one-vote-per-term', 'election-safety'],
    'prevote-as-vote': ['one-vote-per-term', 'election-safety'],
  },

  play(world) {
    const cluster = world.cluster({ name: 'a late vote', nodes: 3, network: 'held' });
    world.tell(
      'Node 1 starts an election for term 1, and node 2 votes for it. ' +
        'The vote is delayed, and node 1 starts another election for term 2.',
    );
    cluster.timeout(1);
    cluster.deliver({ from: 1, to: 2, kind: 'requestVote' });
    cluster.timeout(1);
    world.expect('node 1 has voted for itself in term 2', [cluster.term(1), cluster.votedFor(1)], [2, 1]);

    world.tell('Node 3 is a candidate of term 2 too. Its request reaches node 2 first, so it wins.');
    cluster.timeout(3);
    cluster.timeout(3);
    cluster.deliver({ from: 3, to: 2, where: (message) => message.term === 2 });
    const [late] = cluster.messages({ from: 2, to: 1, kind: 'requestVoteReply' });
    cluster.deliver({ from: 2, to: 3, kind: 'requestVoteReply' });
    world.expect('node 3 leads term 2', cluster.leadersOf(2), [3]);

    world.tell('Now the vote of term 1 reaches node 1. Together with its own, that would be two votes.');
    if (late !== undefined) cluster.deliver(late);
    world.expect('node 1 does not become leader', cluster.role(1), 'candidate');
    world.expect('term 2 has one leader', cluster.leadersOf(2), [3]);

    const other = world.cluster({ name: 'a pre-vote', nodes: 5, network: 'held', settings: { preVote: true } });
    world.tell('Five nodes use PreVote. All would vote for node 1. Two pre-votes arrive immediately.');
    other.timeout(1);
    other.deliverAll({ from: 1, to: [2, 3, 4, 5] });
    other.deliverAll({ from: [2, 3], to: 1 });
    world.expect('three of five pre-votes are enough to start an election', other.role(1), 'candidate');

    world.tell('They would also vote for node 5, which starts an election for the same term and gets their votes.');
    other.timeout(5);
    other.deliverAll({ from: 5, to: [2, 3], kind: 'requestPreVote' });
    other.deliverAll({ from: [2, 3], to: 5, kind: 'requestPreVoteReply' });
    other.deliverAll({ from: 5, to: [2, 3], kind: 'requestVote' });
    other.deliverAll({ from: [2, 3], to: 5, kind: 'requestVoteReply' });
    world.expect('node 5 leads term 1', other.leadersOf(1), [5]);

    world.tell('Now the pre-votes of 4 and 5 reach node 1. Together with its own vote, that would be three.');
    other.deliverAll({ from: [4, 5], to: 1, kind: 'requestPreVoteReply' });
    world.expect('node 1 does not become leader', other.role(1), 'candidate');
    world.expect('term 1 has one leader', other.leadersOf(1), [5]);
  },
});
