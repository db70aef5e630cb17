/**
 * A client keeps sending its read to a leader that has been replaced.
 *
 * An isolated leader does not learn that there is a new one. It can't get its reads confirmed, so its clients
 * time out and try again. However often they ask, the leader must not answer from its own state (dissertation
 * §6.4). With `--break gives-in-to-retries`, it answers the sixth attempt, with a value that has been overwritten.
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'patient-client-of-an-old-leader',
  title: 'A replaced leader does not answer a read, however often the client repeats it',
  source: 'Raft dissertation §6.4',
  brokenBy: { 'gives-in-to-retries': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const [writer, reader] = [cluster.client(), cluster.client()];
    cluster.stand(1, [2]);
    const old = writer.ask(1, put('x', 'old'));
    cluster.letTalk(1, 2, 3);
    world.expect('node 1 leads and commits a write', old.outcome, null);

    world.tell('Node 3 becomes leader with the vote of node 2, and overwrites x. Node 1 knows nothing of this.');
    cluster.stand(3, [2]);
    const recent = writer.ask(3, put('x', 'new'));
    cluster.letTalk(2, 3);
    world.expect('the write succeeds', recent.outcome, null);
    world.expect('node 1 still has the old value', [cluster.role(1), cluster.value(1, 'x')], ['leader', 'old']);

    world.tell('A client sends its read to node 1 eight times.');
    const attempts = Array.from({ length: 8 }, () => reader.ask(1, read('x', 'readIndex'), { operation: 1 }));
    world.expect(
      'no attempt gets an answer',
      attempts.every(({ outcome }) => outcome === 'no answer'),
    );
  },
});
