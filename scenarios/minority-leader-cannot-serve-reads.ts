/**
 * A deposed leader that does not know it must not answer reads.
 *
 * A read changes nothing, so it need not go through the log. But a leader that answers from its own state may
 * have been deposed: another leader may have committed newer writes. So before it answers, it asks a majority
 * whether they still follow it. If they do, there was no other leader when the client sent its request
 * (ReadIndex, dissertation §6.4). A leader in a minority partition gets no majority and does not answer. With
 * `--break read-no-quorum` it answers without asking.
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'minority-leader-cannot-serve-reads',
  title: 'A leader in a minority partition does not answer reads',
  source: 'Raft §8; dissertation §6.4',
  brokenBy: { 'read-no-quorum': ['linearizability-online'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5 });
    const writer = cluster.client();
    const reader = cluster.client();
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell(
      'A client writes, and another one reads. ' +
        'Node 1 asks the others whether it still leads, which takes a round trip of 2 ms.',
    );
    writer.ask(1, put('x', 'old'));
    cluster.run(10);
    const early = reader.ask(1, read('x', 'readIndex'));
    world.expect('the read is not answered yet', early.outcome, 'no answer');
    cluster.until('it is answered', () => early.answer, { withinMs: 3 });
    world.expect('it returns the written value', early.outcome, 'old');
    world.expect('the read did not add an entry to the log', cluster.lastIndex(1), 2);

    world.tell(
      'A network partition separates nodes 1 and 2 from the other three. ' +
        'These elect a leader, which commits another write.',
    );
    cluster.partition([1, 2], [3, 4, 5]);
    const next = cluster.until('the majority has a leader', () => cluster.leaders().find((node) => node > 2), {
      withinMs: 1000,
    });
    const write = writer.ask(next, put('x', 'new'));
    cluster.until('the write succeeds', () => write.answer?.type === 'ok', { withinMs: 100 });

    world.tell('Node 1 still believes that it is the leader, and has the old value of x. A client reads from it.');
    const late = reader.ask(1, read('x', 'readIndex'));
    cluster.run(1000);
    world.expect('node 1 still believes that it is the leader', cluster.role(1), 'leader');
    world.expect('it does not answer the read', late.outcome, 'no answer');

    world.tell('The partition heals, and node 1 learns that it has been deposed.');
    cluster.heal();
    cluster.until('it answers the read', () => late.answer, { withinMs: 1000 });
    world.expect('the read is refused', late.outcome, 'refused: no-longer-leader');
    const last = reader.ask(next, read('x', 'readIndex'));
    cluster.until('the new leader answers', () => last.answer, { withinMs: 100 });
    world.expect('it returns the new value', last.outcome, 'new');
  },
});
