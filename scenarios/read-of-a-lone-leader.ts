/**
 * A leader becomes the only voter while a read waits for the other one.
 *
 *   node 1   leads, starts a round of heartbeats for a read, and removes node 2
 *   node 2   crashes before it replies
 *
 * A leader usually counts the replies to a round when one of them arrives. Here none ever does, but the leader has
 * become a majority by itself. So it must also count when its voters change. Otherwise this read and all later ones
 * would wait for ever (dissertation §6.4, §4.1).
 */
import { put, read, removeNode, scenario } from 'whitewater';

export default scenario({
  name: 'read-of-a-lone-leader',
  title: 'A leader that becomes the only voter answers the reads that waited for the other one',
  source: 'Raft dissertation §6.4, §4.1',

  play(world) {
    const cluster = world.cluster({ nodes: 2 });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });
    const write = cluster.propose(1, put('x', 1));
    cluster.until('a write succeeds', () => write.answer?.type === 'ok', { withinMs: 100 });

    world.tell('Node 2 crashes. Node 1 receives a read, and is then asked to remove node 2.');
    cluster.crash(2);
    const first = cluster.propose(1, read('x', 'readIndex'));
    const removal = cluster.propose(1, removeNode(2));
    cluster.run(100);
    world.expect('node 2 is removed', [removal.answer?.type, cluster.configuration(1).voters], ['ok', [1]]);
    world.expect('the read is answered', first.answer?.type, 'ok');

    const later = cluster.propose(1, read('x', 'readIndex'));
    cluster.run(100);
    world.expect('a later read is answered too', later.answer?.type, 'ok');
  },
});
