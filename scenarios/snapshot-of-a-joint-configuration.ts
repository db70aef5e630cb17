/**
 * A node takes a snapshot during a change of the voters.
 *
 * A configuration is an entry of the log, and a snapshot replaces the log. So the snapshot must contain the
 * configuration that was in use at its last entry. If this was a joint configuration, it must contain both
 * parts (Raft §7). A node that restarts from such a snapshot still needs a majority of the old voters and a
 * majority of the new ones.
 *
 * With `--break snap-no-config`, the node forgets the old part and wins an election with the new voters
 * alone.
 */
import { changeVoters, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'snapshot-of-a-joint-configuration',
  title: 'A snapshot contains the configuration at its last entry, including both parts of a joint one',
  source: 'Raft §7, §6',
  brokenBy: { 'snap-no-config': ['state-machine-safety'] },

  play(world) {
    const cluster = world.cluster({
      nodes: 5,
      voters: [1, 2, 3],
      network: 'held',
      settings: { maxBatchEntries: 1, maxInFlight: 1 },
    });
    const joint = { voters: [3, 4, 5], oldVoters: [1, 2, 3], learners: [] };

    world.tell(
      'Node 1 leads the voters 1, 2 and 3, and starts to change them to 3, 4 and 5. ' +
        'Node 4 gets the joint entry, but its reply is delayed.',
    );
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    const change = cluster.propose(1, changeVoters([3, 4, 5]));
    for (let i = 1; i <= 2; i++) {
      // It rejects the first message because its log is empty, and then gets one entry at a time.
      cluster.deliver({ from: 1, to: 4 });
      cluster.deliver({ from: 4, to: 1 });
    }
    cluster.deliver({ from: 1, to: 4 });
    world.expect('node 4 uses the joint configuration', cluster.configuration(4), joint);

    world.tell(
      'Node 1 commits it with nodes 2, 3 and 5. Then it appends the new configuration, which reaches no other node.',
    );
    cluster.deliver({ from: 1, to: 5 });
    cluster.deliver({ from: 5, to: 1 });
    cluster.deliver({ from: 1, to: 5 });
    cluster.deliver({ from: 5, to: 1 });
    cluster.deliverAll({ from: 1, to: [2, 3, 5] });
    cluster.deliverAll({ from: [2, 3, 5], to: 1 });
    cluster.dropAll();
    world.expect(
      'the joint entry is committed, but not the one after it',
      [cluster.commitIndex(1), cluster.lastIndex(1)],
      [2, 3],
    );

    world.tell('Node 4 learns this from a heartbeat. It takes a snapshot, crashes, and restarts from the snapshot.');
    cluster.heartbeat(1);
    cluster.deliver({ from: 1, to: 4 });
    cluster.propose(4, takeSnapshot());
    cluster.crash(4);
    cluster.restart(4);
    world.expect('its log is empty after the snapshot', [cluster.snapshotIndex(4), cluster.log(4)], [2, []]);
    world.expect('it still uses the joint configuration', cluster.configuration(4), joint);

    world.tell(
      'Node 1 crashes, and node 4 starts an election. ' +
        'With node 5 it has a majority of the new voters, but none of the old ones.',
    );
    cluster.crash(1);
    cluster.dropAll();
    cluster.stand(4, [5]);
    world.expect('that is not enough', cluster.role(4), 'candidate');
    cluster.deliverAll({ from: 4, to: [2, 3] });
    cluster.deliverAll({ from: [2, 3], to: 4 });
    world.expect('with nodes 2 and 3 it is enough', cluster.leadersOf(2), [4]);

    world.tell('Node 4 completes the change, which it knows only from its snapshot.');
    cluster.letTalk(2, 3, 4, 5);
    cluster.heartbeat(4);
    cluster.letTalk(2, 3, 4, 5);
    world.expect(
      'nodes 3, 4 and 5 use the new voters',
      [3, 4, 5].map((node) => cluster.configuration(node).voters),
      [
        [3, 4, 5],
        [3, 4, 5],
        [3, 4, 5],
      ],
    );
    world.expect('the operator got no answer, because node 1 crashed', change.outcome, 'no answer');
  },
});
