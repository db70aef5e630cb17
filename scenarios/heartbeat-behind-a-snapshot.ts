/**
 * On a link that keeps its order, a heartbeat always arrives right behind the snapshot that it was sent with.
 *
 * A leader sends heartbeats to a follower while it sends it a snapshot (Raft §7). If a heartbeat disturbs the
 * installation, a network that reorders messages hides the bug, because sooner or later the heartbeat arrives
 * first. Over TCP it never does. With `--break heartbeat-cancels-snapshot`, the follower gives up the snapshot each
 * time, and never catches up.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'heartbeat-behind-a-snapshot',
  title: 'A follower installs a snapshot although a heartbeat arrives right behind it',
  source: 'Raft §7, Fig. 13',
  brokenBy: { 'heartbeat-cancels-snapshot': ['liveness-after-heal'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 5 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('Node 3 is isolated. A key is written, and nodes 1 and 2 take snapshots and discard their logs.');
    cluster.isolate(3);
    cluster.propose(1, put('x', 1));
    cluster.run(70);
    for (const node of [1, 2]) cluster.propose(node, takeSnapshot());
    cluster.run(5);
    world.expect(
      'their logs are empty',
      [1, 2].map((node) => cluster.log(node)),
      [[], []],
    );

    world.tell('Node 3 is connected again. The leader sends it the snapshot and a heartbeat.');
    world.expect('the cluster recovers', cluster.recover({ withinMs: 5000 }));
    world.expect('node 3 has installed the snapshot', [cluster.snapshotIndex(3), cluster.value(3, 'x')], [2, 1]);
  },
});
