/**
 * What a deposed leader answers to clients that are still waiting.
 *
 * The leader has accepted a write and sent it to one follower. Then it learns of a later term. The write is
 * not committed, but a new leader that has the entry may still commit it, and one that lacks the entry will
 * overwrite it. So the answer "no" could be wrong: the client would write again, and the write might happen
 * twice. The leader therefore answers that the outcome is unknown. Jepsen histories call this `info`, as
 * opposed to `ok` and `fail`.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'an-answer-that-nobody-knows',
  title: 'A deposed leader answers "unknown" if the next leader may still commit the write',
  source: 'Raft §8; dissertation §6.2',
  brokenBy: { 'fail-for-unknown': ['definite-answers'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const client = cluster.client();

    world.tell('Node 1 leads term 1. It accepts a write, which reaches node 2. The acknowledgement of node 2 is lost.');
    cluster.stand(1, [2, 3]);
    cluster.letTalk(1, 2, 3);
    const write = client.ask(1, put('x', 'late'));
    cluster.deliverAll({ from: 1, to: 2, kind: 'appendEntries' });
    cluster.dropAll();
    world.expect(
      'the write is on two nodes, but not committed',
      [cluster.lastIndex(2), cluster.commitIndex(1)],
      [2, 1],
    );

    world.tell('Node 2 starts an election. Node 1 learns of term 2 and steps down.');
    cluster.stand(2, [1, 3]);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    world.expect('the client is told that the outcome is unknown', write.outcome, 'unknown');

    world.tell('Node 2 has the entry and commits it, together with the first entry of its own term.');
    cluster.letTalk(1, 2, 3);
    cluster.heartbeat(2);
    cluster.letTalk(1, 2, 3);
    world.expect(
      'the write took effect after all, on every node',
      cluster.nodes.map((node) => cluster.value(node, 'x')),
      ['late', 'late', 'late'],
    );
  },
});
