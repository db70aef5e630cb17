/**
 * A configuration that was never committed is rolled back.
 *
 * Nodes use a configuration as soon as it is in their log, not only when it is committed. So if the entry is
 * replaced because its leader was deposed, all nodes that had it must return to the previous configuration.
 * This is why a node remembers all configurations in its log, not just the newest one (Raft §6; dissertation
 * §4.1).
 *
 * For the same reason, a snapshot must contain the configuration at its last entry, not the newest one in the
 * log: the newest may still be rolled back, but the snapshot stays (Raft §7). See
 * `--break snap-uncommitted-config`.
 *
 * Here node 1 removes node 5 and is then partitioned together with node 2. The other nodes do not know of the
 * removal and elect a leader with the vote of node 5.
 */
import { put, removeNode, scenario, takeSnapshot } from 'whitewater';

const all = [1, 2, 3, 4, 5];

export default scenario({
  name: 'configuration-rolled-back',
  title: 'A node returns to the previous configuration if the newest one is removed from its log',
  source: 'Raft §6, §7; dissertation §4.1',
  brokenBy: { 'snap-uncommitted-config': ['state-machine-safety'] },

  play(world) {
    const cluster = world.cluster({ nodes: 5, network: 'held' });

    world.tell(
      'Node 1 leads all five nodes and removes node 5. Only node 2 gets this entry before the network partition.',
    );
    cluster.stand(1, [2, 3, 4, 5]);
    cluster.letTalk(...all);
    const removal = cluster.propose(1, removeNode(5));
    cluster.letTalk(1, 2);
    cluster.partition([1, 2], [3, 4, 5]);
    cluster.dropAll();
    world.expect(
      'nodes 1 and 2 use four voters',
      [1, 2].map((node) => cluster.configuration(node).voters),
      [
        [1, 2, 3, 4],
        [1, 2, 3, 4],
      ],
    );
    world.expect('the change is not committed', removal.outcome, 'no answer');

    world.tell('Node 2 takes a snapshot of the committed state and restarts. Its log still contains the change.');
    cluster.propose(2, takeSnapshot());
    cluster.crash(2);
    cluster.restart(2);
    world.expect(
      'it still uses four voters',
      [cluster.snapshotIndex(2), cluster.configuration(2).voters],
      [1, [1, 2, 3, 4]],
    );

    world.tell('Node 3 starts an election for term 2. It uses five voters, so it wins with the votes of 4 and 5.');
    cluster.stand(3, [4, 5]);
    world.expect('node 3 leads term 2', cluster.leadersOf(2), [3]);
    const write = cluster.propose(3, put('x', 1));
    cluster.letTalk(3, 4, 5);
    world.expect('a write succeeds', write.outcome, null);

    world.tell('The network heals. The entry of node 1 is replaced, and its configuration is rolled back.');
    cluster.heal();
    cluster.heartbeat(3);
    cluster.letTalk(...all);
    world.expect(
      'all nodes use five voters again',
      all.map((node) => cluster.configuration(node).voters),
      all.map(() => all),
    );
    world.expect('the operator is told that the outcome is unknown', removal.outcome, 'unknown');
    world.expect(
      'all logs have the same last entries',
      all.map((node) => cluster.log(node).slice(-2)),
      all.map(() => [2, 2]),
    );

    world.tell('The operator sees that node 5 is still a member, and repeats the request.');
    const again = cluster.propose(3, removeNode(5));
    cluster.letTalk(1, 2, 3, 4);
    world.expect('now node 5 is removed', [again.outcome, cluster.configuration(3).voters], [null, [1, 2, 3, 4]]);
  },
});
