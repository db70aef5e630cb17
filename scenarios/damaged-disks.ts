/**
 * Some nodes refuse to start, and a client asks them first.
 *
 *   nodes 1, 2, 3   refuse their damaged disks
 *   nodes 4 to 7    elect a leader
 *
 * The client can't know which nodes will never answer. It waits longer with each attempt, so that a slow cluster can
 * answer it. If it waited longer for each of the damaged nodes too, it would reach the others too late.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'damaged-disks',
  title: 'A client soon reaches the majority although three of seven nodes refuse to start',
  source: 'Raft §5.4.3, §8',

  play(world) {
    const cluster = world.cluster({ nodes: 7, world: { workload: { timeoutUs: 200_000 } } });
    const first = cluster.until('there is a leader', () => cluster.leader(), { withinMs: 1000 });
    const write = cluster.propose(first, put('x', 1));
    cluster.until('it has committed a write', () => write.answer?.type === 'ok', { withinMs: 1000 });
    cluster.run(200);

    world.tell('Records on the disks of nodes 1, 2 and 3 are damaged, and these nodes restart.');
    for (const node of [1, 2, 3]) {
      cluster.fault({ type: 'bitRot', node });
      cluster.crash(node, { downMs: 10 });
    }
    cluster.run(100);
    world.expect(
      'they refuse to run',
      [1, 2, 3].every((node) => !cluster.isUp(node)),
    );
    cluster.until('one of the others leads', () => (cluster.leader() ?? 0) > 3, { withinMs: 2000 });
    world.expect('a read and a write succeed', cluster.recover({ withinMs: 1000 }));
  },
});
