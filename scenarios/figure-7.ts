/**
 * Figure 7 of the Raft paper: a new leader repairs the logs of six different followers.
 *
 *   leader   1 1 1 4 4 5 5 6 6 6
 *   (a)      1 1 1 4 4 5 5 6 6              lacks one entry
 *   (b)      1 1 1 4                        lacks many entries
 *   (c)      1 1 1 4 4 5 5 6 6 6 6          has one more entry, not committed
 *   (d)      1 1 1 4 4 5 5 6 6 6 7 7        has two more entries of a later term
 *   (e)      1 1 1 4 4 4 4                  lacks some entries and has others
 *   (f)      1 1 1 2 2 2 3 3 3 3 3          led terms 2 and 3 and never committed anything
 *
 * "The leader handles inconsistencies by forcing the followers' logs to duplicate its own" (§5.3). For each
 * follower, it finds the last entry on which both logs agree. The follower then removes all entries after it
 * and gets those of the leader. This needs no special step at the start of a term: it happens through
 * ordinary AppendEntries messages.
 *
 * Here node 1 is the leader, and nodes 2 to 7 are the followers (a) to (f). The network delivers only the
 * messages that the script selects, so the leader can exchange messages with one follower at a time.
 */
import { put, scenario } from 'whitewater';

const leaderLog = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];

export default scenario({
  name: 'figure-7',
  title: 'A new leader makes the logs of six different followers equal to its own',
  source: 'Raft Fig. 7, §5.3',
  brokenBy: { 'no-truncate': ['log-matching'], 'prevterm-unchecked': ['log-matching'], 'backoff-wrong': [] },

  play(world) {
    const cluster = world.cluster({
      nodes: 7,
      network: 'held',
      settings: { noOp: false },
      logs: {
        1: leaderLog,
        2: [1, 1, 1, 4, 4, 5, 5, 6, 6],
        3: [1, 1, 1, 4],
        4: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        5: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        6: [1, 1, 1, 4, 4, 4, 4],
        7: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
      },
      terms: { 1: 7 },
    });

    world.tell(
      'Node 1 starts an election for term 8. (c) and (d) refuse their votes, because their logs are more up-to-date.',
    );
    cluster.stand(1, [2, 3, 4, 5, 6, 7]);
    world.expect('node 1 leads term 8', cluster.leadersOf(8), [1]);
    world.expect('(c) and (d) did not vote for it', [cluster.votedFor(4), cluster.votedFor(5)], [null, null]);

    world.tell('A client writes, which becomes index 11. The leader needs four of seven nodes to commit it.');
    cluster.propose(1, put('x', 8));
    cluster.letTalk(1, 2);
    cluster.letTalk(1, 3);
    world.expect('with (a) and (b), it is on three of seven nodes, which is not enough', cluster.commitIndex(1), 0);
    cluster.letTalk(1, 7);
    world.expect('with (f), it is on four of seven nodes and is committed', cluster.commitIndex(1), 11);
    world.expect(
      'the other logs have not changed',
      [cluster.log(4), cluster.log(5), cluster.log(6)],
      [
        [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        [1, 1, 1, 4, 4, 4, 4],
      ],
    );

    world.tell('The leader also repairs the logs of (c), (d) and (e).');
    cluster.letTalk(1, 4);
    cluster.letTalk(1, 5);
    cluster.letTalk(1, 6);
    const agreed = [...leaderLog, 8];
    world.expect(
      'all seven logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => agreed),
    );

    world.tell('With the next heartbeat, all nodes learn the commit index.');
    cluster.heartbeat(1);
    cluster.letTalk(...cluster.nodes);
    world.expect(
      'all nodes have committed index 11',
      cluster.nodes.map((node) => cluster.commitIndex(node)),
      cluster.nodes.map(() => 11),
    );
  },
});
