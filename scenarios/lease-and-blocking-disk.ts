/**
 * A lease also expires while its leader waits for the disk.
 *
 * Many implementations count time in ticks, which the same thread handles that writes to the disk. If a write
 * blocks this thread, ticks are lost. The followers hear nothing and elect another leader, but by its ticks the
 * old leader still has a lease (dissertation §6.4.1). So a lease must be measured with a real clock.
 *
 * With `--break lease-stops-for-disk`, the old leader answers a read with a value that was overwritten.
 */
import { put, read, scenario } from 'whitewater';

const settings = {
  checkQuorum: true,
  leaseReads: true,
  maxClockDriftPpm: 0,
  electionTimeoutMinUs: 150_000,
  electionTimeoutMaxUs: 168_000,
  heartbeatUs: 20_000,
} as const;

export default scenario({
  name: 'lease-and-blocking-disk',
  title: 'A lease expires while its leader waits for the disk',
  source: 'Raft dissertation §6.4.1',
  brokenBy: { 'lease-stops-for-disk': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, latencyMs: 2, settings });
    const writer = cluster.client();
    const reader = cluster.client();
    cluster.until('node 1 leads', () => cluster.role(1) === 'leader', { withinMs: 1000 });
    writer.ask(1, put('x', 'old'));
    cluster.run(100);

    world.tell('Node 1 is isolated, and each of its next three writes blocks it for 100 ms.');
    cluster.isolate(1);
    cluster.fault({ type: 'blockingDisk', node: 1, blockUs: 100_000, forUs: 250_000 });
    for (const value of [1, 2, 3]) cluster.propose(1, put('y', value));

    const next = cluster.until('there is another leader', () => cluster.leaders().find((node) => node !== 1), {
      withinMs: 250,
    });
    const write = writer.ask(next, put('x', 'new'));
    cluster.until('the new leader commits a write', () => write.answer?.type === 'ok', { withinMs: 50 });

    world.tell('A read reaches node 1, which handles it when the writes have ended.');
    const late = reader.ask(1, read('x', 'lease'));
    cluster.run(300);
    world.expect('its lease has expired, so it does not answer with the old value', late.outcome, 'redirected');
  },
});
