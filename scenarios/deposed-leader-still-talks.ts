/**
 * A leader sends heartbeats, but no longer hears anybody.
 *
 *   node 1  ──heartbeats──▶  nodes 2 and 3
 *   node 1  ──×──  everything else
 *
 * Nodes 2 and 3 start elections in a new term and split the votes. Node 1 does not learn of this term and
 * continues to send heartbeats. They come from a deposed leader, so they must not restart the election timers
 * (Figure 2: "AppendEntries RPC from current leader"). With `--break old-leader-resets-timer` they do. Then
 * nobody starts another election, and the cluster has no leader until the links are repaired.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'deposed-leader-still-talks',
  title: 'Heartbeats of a deposed leader do not prevent the next election',
  source: 'Raft §5.2, Fig. 2',
  brokenBy: { 'old-leader-resets-timer': ['stands-for-election'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('Node 1 hears nothing any more. Both other nodes start an election at the same moment.');
    for (const node of [2, 3]) cluster.cut(node, 1);
    for (const node of [2, 3]) cluster.timeout(node);
    cluster.run(10);
    world.expect(
      'both are candidates and have voted for themselves',
      [cluster.role(2), cluster.role(3)],
      ['candidate', 'candidate'],
    );
    world.expect('node 1 knows nothing of this', [cluster.role(1), cluster.term(1)], ['leader', 1]);

    world.tell('Node 1 continues to send heartbeats.');
    const next = cluster.until(
      'one of the others wins the next election',
      () => cluster.leaders().find((node) => node !== 1),
      { withinMs: 2000 },
    );
    const write = cluster.propose(next, put('x', 1));
    cluster.until('it commits a write', () => write.answer?.type === 'ok', { withinMs: 100 });
  },
});
