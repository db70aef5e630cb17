/**
 * A leader may commit an entry that is on the disks of others, but not yet on its own.
 *
 * A leader sends an entry to its followers while it writes it to its own disk (dissertation §10.2.1). The
 * entry is committed when it is on a majority of the *disks*. If these are the disks of two followers, the
 * leader may crash and lose its own copy. The leader counts itself only after its own disk has the entry.
 * With `--break leader-unsynced-self` it counts itself earlier. Then one follower is enough, and an
 * acknowledged entry may be on only one of three disks.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'leader-commits-before-its-own-disk',
  title:
    "A leader with a slow disk commits entries that are on its followers' disks, " +
    'and does not count its own disk too early',
  source: 'Raft dissertation §10.2.1',
  brokenBy: { 'leader-unsynced-self': ['commit-is-justified', 'committed-on-quorum', 'leader-completeness'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    const client = cluster.client();
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    cluster.run(100);

    world.tell('From now on, the disk of node 1 takes 80 ms for each write, and those of the others only 0.5 ms.');
    cluster.slowDisk(1, 80);
    const write = client.ask(1, put('x', 1));
    cluster.until('the write succeeds', () => write.answer?.type === 'ok', { withinMs: 5 });
    world.expect(
      'two followers have it on disk',
      [cluster.commitIndex(1), cluster.log(2), cluster.log(3)],
      [2, [1, 1], [1, 1]],
    );

    world.tell('Node 1 crashes before the write is on its disk.');
    cluster.crash(1, { keeps: 0 });
    world.expect('the write is not in its log', cluster.log(1), [1]);
    const next = cluster.until('another node leads', () => cluster.leader(), { withinMs: 1000 });
    cluster.restart(1);
    cluster.until('node 1 gets the write again', () => cluster.value(1, 'x') === 1, { withinMs: 1000 });

    world.tell(`Now the disk of the new leader, node ${next}, is slow too, and one of its followers is isolated.`);
    const [mate = 0, lost = 0] = cluster.nodes.filter((node) => node !== next).toReversed();
    cluster.slowDisk(next, 80);
    cluster.isolate(lost);
    const second = client.ask(next, put('x', 2));
    cluster.run(20);
    world.expect(
      `node ${mate} has the second write, so it is on one of three disks`,
      cluster.lastIndex(mate),
      cluster.lastIndex(next),
    );
    world.expect('the client has no answer yet', second.outcome, 'no answer');

    world.tell(
      `Node ${next} crashes and loses the write. Then node ${mate} is isolated, ` +
        `and node ${lost} is connected again. Nodes ${next} and ${lost} do not have the write.`,
    );
    cluster.crash(next, { keeps: 0 });
    cluster.restart(next);
    cluster.heal();
    cluster.isolate(mate);
    const last = cluster.until('one of them leads', () => cluster.leaders().find((node) => node !== mate), {
      withinMs: 3000,
    });
    world.expect('the write is lost, but it was never acknowledged', cluster.value(last, 'x'), 1);
  },
});
