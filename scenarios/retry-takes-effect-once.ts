/**
 * A client without an answer repeats its request, and the command takes effect only once.
 *
 * An answer can be lost, and a leader can crash after it has committed a command but before it has answered.
 * So clients repeat their requests, and without further measures the command would be executed twice. In a
 * session, each command has a number, and the state machine remembers the answer for each number. If it gets
 * a command again, it changes nothing and returns the first answer (Raft §8; dissertation §6.3). This memory
 * is part of the replicated state, so all nodes have it, and snapshots contain it.
 *
 * Three mutants each forget one part of this. `--break retry-no-dedupe` remembers nothing.
 * `--break dedupe-at-proposal` ignores that the first attempt may still be in the log, not committed, when
 * the second one arrives. `--break snap-no-sessions` leaves the sessions out of snapshots.
 */
import { append, inSession, openSession, scenario, takeSnapshot } from 'whitewater';

export default scenario({
  name: 'retry-takes-effect-once',
  title: 'A repeated command takes effect once, even after a new election and a snapshot',
  source: 'Raft §8; dissertation §6.3',
  brokenBy: {
    'retry-no-dedupe': ['exactly-once'],
    'dedupe-at-proposal': ['exactly-once'],
    'snap-no-sessions': ['state-machine-safety'],
    'repeat-answered-early': ['no-acknowledged-write-lost'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const client = cluster.client();

    world.tell('Node 1 leads. A client opens a session; its id is the index of the entry that opened it.');
    cluster.stand(1, [2]);
    const opened = client.ask(1, openSession());
    cluster.letTalk(1, 2);
    world.expect('the session is open', opened.outcome, 2);
    const command = inSession(2, 1, append('x', 'a'));

    world.tell(
      'With command 1, the client appends a letter to x. The network is slow, so the client repeats the command.',
    );
    const first = client.ask(1, command);
    const second = client.ask(1, command);
    world.expect('both attempts are in the log', cluster.lastIndex(1), 4);
    cluster.letTalk(1, 2);
    world.expect('the letter is there only once', cluster.value(1, 'x'), 'a');
    world.expect(
      'both attempts get the same answer, with the index of the first',
      [first.answer, second.answer],
      [
        { type: 'ok', result: { index: 3, value: null } },
        { type: 'ok', result: { index: 3, value: null } },
      ],
    );

    world.tell(
      'Suppose that both answers are lost. The client repeats the command, and now the leader remembers the answer.',
    );
    const third = client.ask(1, command);
    world.expect('it immediately gives the same answer', third.answer, first.answer);
    world.expect('the log has no new entry', cluster.lastIndex(1), 4);

    world.tell(
      'Node 3 has received nothing so far. ' +
        'Node 1 takes a snapshot, discards its log, and sends the snapshot to node 3.',
    );
    cluster.propose(1, takeSnapshot());
    cluster.dropAll();
    cluster.heartbeat(1);
    cluster.letTalk(1, 3);
    world.expect('node 3 has the letter', [cluster.snapshotIndex(3), cluster.value(3, 'x')], [4, 'a']);

    world.tell('Node 1 crashes. Node 3 leads, and the client repeats the command there.');
    cluster.crash(1);
    cluster.dropAll();
    cluster.stand(3, [2]);
    cluster.letTalk(2, 3);
    world.expect('node 3 leads term 2', cluster.leadersOf(2), [3]);
    const fourth = client.ask(3, command);
    cluster.letTalk(2, 3);
    world.expect('the answer is the same', fourth.answer, first.answer);
    const next = client.ask(3, inSession(2, 2, append('x', 'b')));
    cluster.letTalk(2, 3);
    world.expect('the next command takes effect', [next.outcome, cluster.value(3, 'x')], [null, 'ab']);
  },
});
