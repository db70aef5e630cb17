/**
 * A follower that is too far behind gets a snapshot in chunks, over a network that loses, duplicates and
 * delays them.
 *
 * Logs cannot grow forever, so nodes replace applied entries by a snapshot (Raft §7). A follower that needs
 * discarded entries gets the snapshot instead, one chunk at a time. It accepts only the next chunk, and
 * replies with the number of pieces that it has. The leader continues from there. If a chunk is not answered,
 * it is sent again after an election timeout, so duplicates and late chunks do no harm. Heartbeats continue
 * during the transfer. Otherwise the follower would start an election.
 *
 * In the end, the follower crashes and loses the chunks that it had. It reports that it has nothing, and the
 * transfer starts again. With `--break snap-chunk-stuck`, the leader never returns to an earlier chunk and
 * waits forever.
 */
import { put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'snapshot-in-chunks',
  title:
    'A snapshot arrives although its chunks are lost, duplicated and delayed, ' +
    'and heartbeats continue during the transfer',
  source: 'Raft §7, Fig. 13',
  brokenBy: { 'snap-chunk-stuck': [] },

  play(world) {
    // Each key takes 19 bytes, so each chunk contains a single key.
    const cluster = world.cluster({ nodes: 3, latencyMs: 5, settings: { snapshotChunkBytes: 24 } });
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('Node 3 is isolated. Eight keys are written, and nodes 1 and 2 take snapshots and discard their logs.');
    cluster.isolate(3);
    for (let i = 1; i <= 8; i++) cluster.propose(1, put(`key number ${i}`, i));
    cluster.run(70);
    for (const node of [1, 2]) cluster.propose(node, takeSnapshot());
    cluster.run(5);
    world.expect(
      'their logs are empty',
      [1, 2].map((node) => [cluster.snapshotIndex(node), cluster.log(node)]),
      [
        [9, []],
        [9, []],
      ],
    );

    world.tell(
      'Node 3 is connected again. The first of eight chunks is lost, and a duplicate of the second one arrives late.',
    );
    cluster.heal();
    cluster.loseNext(1, 3, 'installSnapshot');
    const sent = (): number => cluster.sent(1, 3, 'installSnapshot');
    cluster.until('the first chunk is sent', () => sent() === 1, { withinMs: 100 });
    const { nowMs: lostMs } = cluster;
    cluster.until('the first chunk is sent again', () => sent() === 2, { withinMs: 400 });
    world.expect('an election timeout of 300 ms has passed', cluster.nowMs - lostMs >= 300);
    world.expect('node 3 received heartbeats, so it is still in term 1', cluster.term(3), 1);
    cluster.duplicateNext(1, 3, 'installSnapshot', 15);
    cluster.until('the second chunk is sent', () => sent() === 3, { withinMs: 20 });
    cluster.until('the third chunk is sent', () => sent() === 4, { withinMs: 20 });
    world.expect('the snapshot is not complete yet', cluster.snapshotIndex(3), 0);

    world.tell('Node 3 crashes with half of the snapshot. It restarts immediately and reports that it has nothing.');
    cluster.until('the fifth chunk is sent', () => sent() === 6, { withinMs: 50 });
    cluster.crash(3);
    cluster.restart(3);
    const written = cluster.propose(1, put('key number 9', 9));
    cluster.until('node 3 has the snapshot', () => cluster.snapshotIndex(3) === 9, { withinMs: 1500 });
    cluster.until('node 3 has the write after it', () => cluster.value(3, 'key number 9'), { withinMs: 100 });
    world.expect('the write did not wait for node 3', written.outcome, null);
    world.expect(
      'node 3 has the old keys',
      [1, 8].map((i) => cluster.value(3, `key number ${i}`)),
      [1, 8],
    );
    world.expect('its log continues after the snapshot', [cluster.lastIndex(3), cluster.log(3)], [10, [1]]);
    world.expect('node 1 leads term 1, as before', [cluster.leaders(), cluster.term(1)], [[1], 1]);
  },
});
