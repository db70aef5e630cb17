/**
 * A client repeats a read, and a late reply confirms the first attempt.
 *
 * Before a leader answers a read, a majority must confirm that it still leads. A confirmation counts only for
 * reads that arrived before the leader had asked for it. Here the confirmation of the first read is slow.
 * Meanwhile there is a new leader, and a second read arrives at the old one. The late confirmation proves nothing
 * about this read, even if the client of the first one has repeated its request after it. With
 * `--break read-asked-again`, the old leader takes both attempts for the same and answers all reads up to there.
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'read-is-asked-again',
  title: 'A late confirmation of a repeated read does not confirm the reads in between',
  source: 'Raft dissertation §6.4',
  brokenBy: { 'read-asked-again': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const [writer, patient, other] = [cluster.client(), cluster.client(), cluster.client()];
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2, 3);
    const old = writer.ask(1, put('x', 'old'));
    cluster.letTalk(1, 2, 3);
    world.expect('node 1 leads and commits a write', old.outcome, null);

    world.tell('A client reads from node 1. Node 2 confirms that node 1 leads, but its reply is slow.');
    const first = patient.ask(1, read('x', 'readIndex'), { operation: 1 });
    cluster.deliverAll({ from: 1, to: 2, kind: 'appendEntries' });
    const late = cluster.messages({ from: 2, to: 1, kind: 'appendEntriesReply' }).at(-1);
    world.expect('the confirmation is in transit', late !== undefined);
    if (late === undefined) return;

    world.tell('Node 3 becomes leader with the vote of node 2, and commits another write.');
    cluster.stand(3, [2]);
    cluster.letTalk(2, 3);
    const recent = writer.ask(3, put('x', 'new'));
    cluster.letTalk(2, 3);
    world.expect('the write succeeds', recent.outcome, null);

    world.tell(
      'A second client reads from node 1, which knows nothing of this. Then the first client repeats its read.',
    );
    const second = other.ask(1, read('x', 'readIndex'));
    patient.ask(1, read('x', 'readIndex'), { operation: 1 });
    cluster.deliver(late);
    world.expect(
      'the first read had started before the new write, so it may return the old value',
      first.outcome === 'old' || first.outcome === 'no answer',
    );
    world.expect('the second read gets no answer', second.outcome, 'no answer');
  },
});
