/**
 * A removed node does not know of its removal and starts elections forever.
 *
 * A leader sends nothing to a node that is not in its newest configuration. So the removed node never
 * receives the entry that removes it. It no longer hears from a leader and starts one election after another.
 * It cannot win, but all nodes that learn of its higher term must adopt it, so the leader steps down each
 * time (Raft §6). PreVote does not help, because the log of the removed node may be as long as the others'.
 *
 * The solution: nodes that hear from a leader ignore vote requests and their terms (dissertation §4.2.3).
 * This needs CheckQuorum, which makes sure that such a leader has a majority.
 */
import { put, removeNode, scenario } from 'whitewater';

export default scenario({
  name: 'removed-node-cannot-disturb',
  title: 'A removed node deposes leaders, unless nodes that hear from a leader ignore its vote requests',
  source: 'Raft §6; dissertation §4.2.3',

  play(world) {
    for (const checkQuorum of [false, true]) {
      const how = checkQuorum ? 'with CheckQuorum' : 'without CheckQuorum';
      const cluster = world.cluster({ name: how, nodes: 4, settings: { checkQuorum } });
      cluster.timeout(4);
      cluster.until(
        `${how}: all nodes follow node 4`,
        () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1),
        { withinMs: 1000 },
      );

      world.tell(`${how}: node 4 leads and removes node 1. The other three nodes continue without it.`);
      const change = cluster.propose(4, removeNode(1));
      cluster.until('the change succeeds', () => change.answer?.type === 'ok', { withinMs: 1000 });
      world.expect('node 1 does not know of it', cluster.configuration(1).voters, [1, 2, 3, 4]);
      cluster.run(20_000);
      world.expect('after 20 seconds node 1 has started many elections', cluster.term(1) > 20);

      if (!checkQuorum) {
        world.expect(
          'the others have adopted its terms',
          [2, 3, 4].every((node) => cluster.term(node) > 20),
        );
        const terms = Array.from({ length: cluster.term(1) }, (_, i) => i + 1);
        const led = terms.filter((term) => cluster.leadersOf(term).length > 0).length;
        world.tell(`${terms.length} terms passed, and ${led} of them had a leader.`);
        world.expect('leaders were elected and deposed', led > 10);
        continue;
      }
      world.expect('it has no effect: node 4 still leads term 1', [cluster.leaders(), cluster.term(4)], [[4], 1]);
      const write = cluster.propose(4, put('x', 1));
      cluster.run(10);
      world.expect('a write succeeds', write.outcome, null);

      world.tell('Now node 4 crashes. Nodes 2 and 3 elect a new leader, and the high term of node 1 does no harm.');
      cluster.crash(4);
      const next = cluster.until('node 2 or 3 leads', () => [2, 3].find((node) => cluster.role(node) === 'leader'), {
        withinMs: 2000,
      });
      cluster.run(5000);
      world.expect('it remains the leader', cluster.leaders(), [next]);
    }
  },
});
