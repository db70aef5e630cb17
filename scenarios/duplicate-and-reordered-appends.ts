/**
 * AppendEntries messages arrive twice, late and in the wrong order.
 *
 * A leader sends messages without waiting for replies, so several can be in transit at once. Each message
 * names the entry before its own entries. A follower that does not have this entry rejects the message. And a
 * follower removes entries only if they *conflict* with the new ones. If a late message contains fewer
 * entries than the follower has, it must keep the others, because it has already acknowledged them (§5.3,
 * Figure 2). With `--break truncate-always` it removes them.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'duplicate-and-reordered-appends',
  title: 'AppendEntries messages that arrive twice or out of order do not remove acknowledged entries',
  source: 'Raft §5.3, Fig. 2 AppendEntries',
  brokenBy: { 'truncate-always': ['leader-completeness'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held', settings: { noOp: false, maxBatchEntries: 1 } });

    world.tell('Node 1 leads term 1 and knows that the log of node 2 is empty too. Node 3 receives nothing.');
    cluster.stand(1, [2]);
    cluster.letTalk(1, 2);

    world.tell('The leader sends three writes, one after the other. The first message will arrive twice.');
    cluster.duplicateNext(1, 2, 'appendEntries');
    cluster.propose(1, put('x', 1));
    cluster.propose(1, put('x', 2));
    cluster.propose(1, put('x', 3));
    const [first, copy, second, third] = cluster.messages({ from: 1, to: 2, kind: 'appendEntries' });
    world.expect('three messages and a copy are in transit', third !== undefined);
    if (first === undefined || copy === undefined || second === undefined || third === undefined) return;

    world.tell('The third message arrives first. Node 2 rejects it, because it lacks the entries before.');
    cluster.deliver(third);
    world.expect('the log of node 2 is still empty', cluster.log(2), []);
    cluster.deliver(first);
    cluster.deliver(second);
    world.expect('node 2 has the first two entries', cluster.log(2), [1, 1]);
    cluster.deliverAll({ from: 2, to: 1 });
    cluster.deliverAll({
      from: 1,
      to: 2,
      where: (message) => message.type === 'appendEntries' && message.prevLogIndex === 2,
    });
    cluster.deliverAll({ from: 2, to: 1 });
    world.expect('all three are committed', cluster.commitIndex(1), 3);

    world.tell('Now the copy of the first message arrives. It contains only index 1.');
    cluster.deliver(copy);
    world.expect('node 2 keeps all entries that it has acknowledged', cluster.log(2), [1, 1, 1]);

    world.tell('This matters when node 1 crashes: node 3 has no entries, so only node 2 has the committed ones.');
    cluster.crash(1);
    cluster.dropAll({ from: 1 });
    cluster.stand(2, [3]);
    world.expect('node 2 leads term 2', cluster.leadersOf(2), [2]);
    cluster.propose(2, put('y', 1));
    cluster.letTalk(2, 3);
    world.expect('the committed writes survive', [cluster.value(2, 'x'), cluster.log(3)], [3, [1, 1, 1, 2]]);
  },
});
