/**
 * A client repeats its request faster than the cluster can answer.
 *
 * The cluster replicates one entry in each round trip. A client that gives up and repeats its write before this
 * time only makes the queue longer. Every attempt then waits for all earlier ones. So the time that a client waits
 * must grow with each attempt, as in any protocol that repeats requests over a slow network.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'impatient-client',
  title: 'A client that waits longer with each attempt gets an answer from a slow cluster',
  source: 'Raft §5.6, §8',

  play(world) {
    const cluster = world.cluster({
      nodes: 2,
      latencyMs: 10,
      syncMs: 5,
      settings: { maxBatchEntries: 1, maxInFlight: 1 },
      world: { workload: { timeoutUs: 20_000 } },
    });
    const leader = cluster.until('there is a leader', () => cluster.leader(), { withinMs: 1000 });
    const writes = Array.from({ length: 20 }, (_, i) => cluster.propose(leader, put('x', i)));
    cluster.run(60);
    world.expect(
      'twenty writes take many round trips',
      writes.some(({ answer }) => answer === null),
    );
    world.expect('the leader has all of them', cluster.lastIndex(leader), 21);
    world.expect('a client that waits for 20 ms at first still gets its answers', cluster.recover({ withinMs: 5000 }));
  },
});
