/**
 * A leader has sent as many messages as it may without a reply, and all of them are lost.
 *
 * A leader does not wait for a reply before it sends the next message, but the number of unanswered messages
 * is limited (dissertation §10.2.1). If all of them are lost, no reply will ever arrive. So the leader's
 * heartbeats name the last entry that it has sent. The follower lacks this entry and rejects the heartbeat,
 * and the leader sends the entries again. This is how "leaders retry AppendEntries RPCs indefinitely" (Raft
 * §5.3). With `--break inflight-stall`, heartbeats name only the last acknowledged entry. The follower
 * accepts them all, and never gets the missing entries.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'full-window-is-asked-about',
  title: 'Heartbeats reveal lost messages even if the leader may not send more entries',
  source: 'Raft §5.3; dissertation §10.2.1',
  brokenBy: { 'inflight-stall': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held', settings: { maxBatchEntries: 1, maxInFlight: 2 } });
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2, 3);

    world.tell('Node 1 leads, and both others have its no-op. At most two messages to each node may be unanswered.');
    for (let i = 1; i <= 4; i++) cluster.propose(1, put('x', i));
    world.expect(
      'of four writes, two are in transit to node 3',
      cluster.messages({ from: 1, to: 3, kind: 'appendEntries' }).length,
      2,
    );
    cluster.dropAll({ to: 3 });
    cluster.letTalk(1, 2);
    world.expect('both are lost, but all four writes are committed with node 2', cluster.commitIndex(1), 5);

    world.tell(
      'Node 1 may send only heartbeats to node 3. Node 3 lacks the entry that the heartbeat names, and rejects it.',
    );
    cluster.heartbeat(1);
    const [heartbeat] = cluster.messages({ from: 1, to: 3, kind: 'appendEntries' });
    world.expect(
      'the heartbeat contains no entry',
      heartbeat?.message.type === 'appendEntries' && heartbeat.message.entries.length === 0,
    );
    cluster.letTalk(1, 3);
    world.expect('node 3 has got all entries', cluster.log(3), [1, 1, 1, 1, 1]);
    cluster.heartbeat(1);
    cluster.letTalk(1, 3);
    world.expect('and has applied them', cluster.value(3, 'x'), 4);
  },
});
