/**
 * A candidate that cannot win always starts its election first.
 *
 * Node 1 lacks a committed entry, so no node votes for it (§5.4.1). Its election timeout is always shorter
 * than that of node 2. This does no harm as long as a denied vote request does not reset the voter's election
 * timer: node 2 continues to wait, and then starts an election itself. With `--break timer-any-vote`, each
 * request resets the timer of node 2, so it never starts an election.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'candidate-that-cannot-win',
  title: 'A denied vote request does not prevent the voter from starting an election itself',
  source: 'Raft §5.2, Fig. 2, Rules for Followers',
  brokenBy: { 'timer-any-vote': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    cluster.timeout(3);
    cluster.until('all nodes follow node 3', () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1), {
      withinMs: 100,
    });

    world.tell('Node 3 leads. It commits a write with node 2 while node 1 is isolated. Then node 3 crashes.');
    cluster.isolate(1);
    const write = cluster.propose(3, put('x', 1));
    cluster.until('the write succeeds', () => write.answer?.type === 'ok', { withinMs: 100 });
    cluster.crash(3);
    cluster.heal();

    const before = cluster.term(2);
    cluster.until('node 1 starts the first election', () => cluster.role(1) === 'candidate', { withinMs: 400 });
    world.expect('node 2 has not started one', cluster.role(2), 'follower');
    cluster.until('node 2 gets the vote request', () => cluster.term(2) > before, { withinMs: 100 });
    world.expect('it has not voted', cluster.votedFor(2), null);

    world.tell('The election timeout of node 2 expires. Its log is more up-to-date, so it can win.');
    cluster.until('node 2 leads', () => cluster.role(2) === 'leader', { withinMs: 10_000 });
    cluster.until('node 1 follows it', () => cluster.value(1, 'x') === 1, { withinMs: 1000 });
    world.expect('node 1 now has the committed entries', cluster.log(1), cluster.log(2));
  },
});
