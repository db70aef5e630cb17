/**
 * A read from any node may return old data, but never older data than the client has already seen.
 *
 * Some reads need not return the newest value, such as a counter on a web page. Any node can answer them
 * immediately from its own state. The answer may lack recent writes of others, especially during a network
 * partition. But one guarantee costs nothing: with each read, the client sends the index of the last answer
 * that it got. A node that has not applied this index yet refuses the read. So each client sees its own
 * writes and never returns to an older state (dissertation §6.3, §6.4: this is sequential, but not
 * linearizable).
 */
import { put, read, scenario } from 'whitewater';

export default scenario({
  name: 'stale-read-in-order',
  title: 'A stale read may return old data, but not older data than its client has seen',
  source: 'Raft dissertation §6.4',

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    const [writer, stranger] = [cluster.client(), cluster.client()];
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('A client writes x. Then node 3 is isolated, and the client writes again.');
    writer.ask(1, put('x', 'old'));
    cluster.run(100);
    cluster.isolate(3);
    const write = writer.ask(1, put('x', 'new'));
    cluster.until('the write succeeds', () => write.answer?.type === 'ok', { withinMs: 100 });
    const seen = write.answer?.type === 'ok' ? write.answer.result.index : 0;
    world.expect('the answer contains index 3', seen, 3);

    world.tell('A client that has not read anything yet reads from node 3 and from node 1.');
    const old = stranger.ask(3, read('x', 'stale'));
    const fresh = stranger.ask(1, read('x', 'stale'));
    world.expect(
      'node 3 immediately returns its old value',
      [old.outcome, old.answer?.type === 'ok' && old.answer.result.index],
      ['old', 2],
    );
    world.expect(
      'node 1 returns the new value',
      [fresh.outcome, fresh.answer?.type === 'ok' && fresh.answer.result.index],
      ['new', 3],
    );

    world.tell('Both clients have now seen index 3. They send this index when they read from node 3.');
    const byWriter = writer.ask(3, read('x', 'stale', seen));
    const byStranger = stranger.ask(3, read('x', 'stale', 3));
    world.expect(
      'node 3 refuses, because it is behind',
      [byWriter.outcome, byStranger.outcome],
      ['refused: behind', 'refused: behind'],
    );

    world.tell('Node 3 is connected again and catches up.');
    cluster.heal();
    cluster.until('node 3 has the write', () => cluster.value(3, 'x') === 'new', { withinMs: 1000 });
    const last = writer.ask(3, read('x', 'stale', seen));
    world.expect('the client reads its own write', last.outcome, 'new');
  },
});
