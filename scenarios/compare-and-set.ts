/**
 * Clients change a value only if it is still the one that they know.
 *
 * Two clients read the same value, and both want to replace it. All nodes execute the commands in the order of the
 * log, so the first one succeeds, and the second one finds another value than it expects. With
 * `--break cas-if-absent`, a compare-and-set succeeds only if the key does not exist yet.
 */
import { compareAndSet, get, put, scenario } from 'whitewater';

export default scenario({
  name: 'compare-and-set',
  title: 'Of two clients that replace the same value, only the first one succeeds',
  source: 'Raft §8',
  brokenBy: { 'cas-if-absent': ['linearizability'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3 });
    const [one, other] = [cluster.client(), cluster.client()];
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    const created = one.ask(1, compareAndSet('x', null, 'a'));
    cluster.until('a client creates the key', () => created.answer, { withinMs: 100 });
    world.expect('it did not exist before', created.outcome, true);

    world.tell('Both clients want to replace the value a.');
    const first = one.ask(1, compareAndSet('x', 'a', 'b'));
    const second = other.ask(1, compareAndSet('x', 'a', 'c'));
    cluster.until('both have an answer', () => first.answer !== null && second.answer !== null, { withinMs: 100 });
    world.expect('only the first one succeeds', [first.outcome, second.outcome], [true, false]);

    const last = other.ask(1, put('y', 1));
    const value = other.ask(1, get('x'));
    cluster.until('the second client reads the value', () => last.answer !== null && value.answer !== null, {
      withinMs: 100,
    });
    world.expect('it is that of the first client', value.outcome, 'b');
  },
});
