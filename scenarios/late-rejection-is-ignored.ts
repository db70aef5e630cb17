/**
 * A rejection arrives after the follower has accepted all entries.
 *
 * A rejection tells the leader that the follower's log does not match, so the leader tries an earlier index.
 * But replies can arrive late and in any order. The follower never removes an entry that it has acknowledged
 * to this leader, so the leader never goes back before it. Here the rejection is even an answer to a message
 * from an earlier term of the same leader, and says nothing about the log. A leader that trusts it goes back
 * to before the first entry: `--break stale-nack`.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'late-rejection-is-ignored',
  title: 'A leader ignores a late rejection',
  source: 'Raft §5.3; raft.tla HandleAppendEntriesResponse',
  brokenBy: { 'stale-nack': ['no-exception'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2);
    world.tell('Node 1 leads term 1. One of its messages to node 3 is delayed.');
    cluster.dropAll({ to: 3 });
    cluster.heartbeat(1);
    const [late] = cluster.messages({ from: 1, to: 3, kind: 'appendEntries' });
    world.expect('a message of term 1 is in transit', late?.message.term, 1);
    if (late === undefined) return;

    world.tell(
      'Node 2 starts an election for term 2, but does not win. ' +
        'Node 1 starts one for term 3 and wins with the vote of node 3.',
    );
    cluster.timeout(2);
    cluster.deliver({ from: 2, to: 1, kind: 'requestVote' });
    cluster.dropAll({ from: [2, 1], to: [2, 1] });
    cluster.stand(1, [3]);
    world.expect('node 1 leads term 3', cluster.leadersOf(3), [1]);

    world.tell('Node 3 is in term 3 now. The old message arrives, and node 3 rejects it because of its term.');
    cluster.deliver(late);
    const [refusal] = cluster.messages({ from: 3, to: 1, kind: 'appendEntriesReply' });
    world.expect('the rejection is in transit', refusal !== undefined);
    if (refusal === undefined) return;
    world.tell('The rejection is delayed too. Meanwhile node 3 gets and acknowledges all entries of node 1.');
    for (let i = 1; i <= 4; i++) {
      cluster.deliverAll({ from: 1, to: 3 });
      for (const reply of cluster.messages({ from: 3, to: 1 })) if (reply.name !== refusal.name) cluster.deliver(reply);
    }
    world.expect('node 3 has all entries', cluster.log(3), [1, 3]);
    world.expect('they are committed', cluster.commitIndex(1), 2);

    world.tell('Now the rejection arrives.');
    cluster.deliver(refusal);
    world.expect(
      'node 1 does not send any entry again',
      cluster.messages({ from: 1, to: 3, kind: 'appendEntries' }).length,
      0,
    );
    const write = cluster.propose(1, put('x', 1));
    cluster.letTalk(1, 3);
    world.expect('the next write succeeds', [write.outcome, cluster.log(3)], [null, [1, 3, 3]]);
  },
});
