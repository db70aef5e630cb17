/**
 * A copy of a request arrives after its client has received the answer and has sent the next command.
 *
 * With each command, a client says which of its answers it has received. The session then deletes these answers,
 * so that it does not grow. But the network can still deliver a copy of an old request. The session must
 * therefore remember that all commands below this number were executed (dissertation §6.3). With
 * `--break late-copy-executed`, it looks only at the answers that it still has, and executes the copy.
 */
import { append, inSession, openSession, scenario } from 'whitewater';

export default scenario({
  name: 'late-copy-of-a-request',
  title: 'A late copy of a request is not executed, although the session has deleted its answer',
  source: 'Raft dissertation §6.3',
  brokenBy: { 'late-copy-executed': ['exactly-once'] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, network: 'held' });
    const client = cluster.client();
    cluster.stand(1, [2]);
    const opened = client.ask(1, openSession());
    cluster.letTalk(1, 2, 3);
    world.expect('node 1 leads, and a session is open', opened.outcome, 2);

    world.tell('The client appends a letter to x. When it has the answer, it appends a second one.');
    const first = inSession(2, 1, append('x', 'a'));
    for (const command of [first, inSession(2, 2, append('x', 'b'))]) {
      client.ask(1, command);
      cluster.letTalk(1, 2, 3);
    }
    world.expect('x has both letters', cluster.value(1, 'x'), 'ab');

    world.tell('A copy of the first request arrives.');
    const copy = cluster.propose(1, first);
    cluster.letTalk(1, 2, 3);
    world.expect('the copy is refused', copy.outcome, 'refused: already-answered');
    world.expect('x is unchanged', cluster.value(1, 'x'), 'ab');
  },
});
