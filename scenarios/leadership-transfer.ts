/**
 * A leader transfers its leadership to a given node.
 *
 * Operators need this before they shut down a machine, or if another node is better suited to lead. If a
 * leader simply stops, the cluster has no leader for an election timeout. Instead, the leader first sends its
 * whole log to the target and accepts no writes in the meantime. Then it tells the target to start an
 * election immediately. The target wins because its log is up-to-date. Nodes that hear from a leader normally
 * ignore vote requests, but these requests say that the leader itself asked for the election (dissertation
 * §3.10).
 *
 * If the target has crashed, the leader continues after an election timeout. With `--break transfer-no-abort`
 * it waits forever and accepts no writes.
 */
import { put, scenario, transferLeadership } from 'whitewater';

export default scenario({
  name: 'leadership-transfer',
  title: 'A leader can transfer its leadership quickly, and keeps it if the target is down',
  source: 'Raft dissertation §3.10',
  brokenBy: {
    'transfer-no-abort': [],
    'transfer-no-catchup': ['leadership-transfer'],
    'transfer-ignored': [],
    'transfer-refused': [],
    'transfer-unmarked': [],
    'write-unanswered': [],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 5, settings: { preVote: true, checkQuorum: true } });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('Node 3 is isolated for a moment and misses ten writes.');
    cluster.isolate(3);
    const writes = Array.from({ length: 10 }, (_, i) => cluster.propose(1, put('x', i + 1)));
    cluster.until('the writes succeed', () => writes.every(({ answer }) => answer?.type === 'ok'), { withinMs: 100 });
    cluster.heal();

    world.tell('Node 1 is asked to transfer its leadership to node 3, which needs the whole log first.');
    const transfer = cluster.propose(1, transferLeadership(3));
    const refused = cluster.propose(1, put('x', 'now'));
    world.expect('writes are refused in the meantime', refused.outcome, 'refused: transfer-in-progress');
    cluster.until('node 3 has the whole log', () => cluster.lastIndex(3) === 11, { withinMs: 200 });
    world.expect('node 1 still leads', cluster.leaders(), [1]);
    cluster.until('node 3 leads', () => cluster.role(3) === 'leader', { withinMs: 25 });
    cluster.until('node 1 reports that the transfer succeeded', () => transfer.answer?.type === 'ok', { withinMs: 25 });
    world.expect('there was only one election', cluster.leadersOf(cluster.term(1)), [3]);

    world.tell('Node 2 crashes. Then node 3 is asked to transfer its leadership to it.');
    cluster.crash(2);
    const vain = cluster.propose(3, transferLeadership(2));
    cluster.run(250);
    world.expect(
      'node 3 waits and refuses writes',
      [vain.outcome, cluster.propose(3, put('x', 'later')).outcome],
      ['no answer', 'refused: transfer-in-progress'],
    );
    cluster.run(60);
    world.expect('it gives up after an election timeout of 300 ms', vain.outcome, 'refused: transfer-timed-out');
    world.expect('it is still the leader', cluster.leaders(), [3]);
    const write = cluster.propose(3, put('x', 'done'));
    cluster.run(50);
    world.expect('it accepts writes again', [write.outcome, cluster.value(1, 'x')], [null, 'done']);
  },
});
