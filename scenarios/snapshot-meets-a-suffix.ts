/**
 * A node that already has a log receives a snapshot.
 *
 *   snapshot   ░ ░ ░ ░          up to index 4, whose entry is of term 3
 *   (a)        1 2 2 2 2 2      another entry at index 4: the whole log is discarded
 *   (b)        1 3 3 3 3 3      the same entry at index 4: the entries after it are kept
 *
 * "If existing log entry has same index and term as snapshot's last included entry, retain log entries
 * following it and reply. Discard the entire log" otherwise (Raft Fig. 13). By Log Matching, if the entry at
 * index 4 is the same, all entries before it are the same too. In (b), the follower may have acknowledged the
 * entries after the snapshot, and the leader may have committed them. So the follower must not discard them.
 */
import { type Cluster, put, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'snapshot-meets-a-suffix',
  title: 'A snapshot replaces a conflicting log, but keeps the entries after it if the log matches',
  source: 'Raft §7, Fig. 13, InstallSnapshot 6 and 7',

  play(world) {
    world.tell('(a) Node 3 led term 2 and has five entries that no other node has.');
    const one = world.cluster({ ...options, name: '(a)', logs: { 3: [1, 2, 2, 2, 2, 2] } });
    leadTerm3(one);
    for (let i = 2; i <= 4; i++) one.propose(1, put('x', i));
    one.letTalk(1, 2);
    one.propose(1, takeSnapshot());
    world.expect('(a) node 1 has discarded its log up to index 4', [one.snapshotIndex(1), one.log(1)], [4, []]);
    world.tell('Node 1 finds out that node 3 needs discarded entries, and sends the snapshot.');
    one.dropAll({ to: 3 });
    one.heartbeat(1);
    one.letTalk(1, 3);
    one.heartbeat(1);
    one.letTalk(1, 3);
    world.expect(
      '(a) node 3 has discarded its whole log',
      [one.snapshotIndex(3), one.log(3), one.lastIndex(3)],
      [4, [], 4],
    );
    world.expect('(a) it has the committed state', one.value(3, 'x'), 4);

    world.tell(
      '(b) Node 3 follows node 1, which has sent it five messages with an entry each. They are still in transit.',
    );
    const other = world.cluster({ ...options, name: '(b)' });
    leadTerm3(other);
    other.letTalk(1, 3);
    for (let i = 2; i <= 6; i++) other.propose(1, put('x', i));
    const late = other.messages({ from: 1, to: 3, kind: 'appendEntries' });
    world.tell('Node 2 receives its messages earlier. So index 4 is committed, and node 1 takes a snapshot.');
    for (let index = 2; index <= 4; index++) other.deliver({ from: 1, to: 2, kind: 'appendEntries' });
    other.deliverAll({ from: 2, to: 1 });
    other.propose(1, takeSnapshot());
    world.expect(
      '(b) node 1 has a snapshot up to index 4 and two entries after it',
      [other.snapshotIndex(1), other.log(1)],
      [4, [3, 3]],
    );

    world.tell(
      'A heartbeat reaches node 3 first. Node 3 rejects it because it lacks index 2, and node 1 sends the snapshot.',
    );
    other.heartbeat(1);
    other.deliver({
      from: 1,
      to: 3,
      where: (message) => message.type === 'appendEntries' && message.entries.length === 0,
    });
    other.deliver({ from: 3, to: 1, kind: 'appendEntriesReply' });
    world.tell('Now the five messages arrive, before the snapshot. None of them contains a new commit index.');
    for (const message of late) other.deliver(message);
    world.expect(
      '(b) node 3 has all six entries, but does not know that any is committed',
      [other.log(3), other.commitIndex(3)],
      [[1, 3, 3, 3, 3, 3], 0],
    );
    other.deliver({ from: 1, to: 3, kind: 'installSnapshot' });
    world.expect(
      '(b) the snapshot replaces the first four entries',
      [other.snapshotIndex(3), other.log(3)],
      [4, [3, 3]],
    );
    other.letTalk(1, 2, 3);
    other.heartbeat(1);
    other.letTalk(1, 2, 3);
    world.expect('(b) node 3 has applied all entries', other.value(3, 'x'), 6);
  },
});

const options = { nodes: 3, network: 'held', log: [1], terms: { 1: 2 }, settings: { noOp: false } } as const;

function leadTerm3(cluster: Cluster): void {
  cluster.stand(1, [2]);
  cluster.letTalk(1, 2);
}
