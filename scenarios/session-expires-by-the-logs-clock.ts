/**
 * A session expires when it has been idle for too long, and all nodes must agree on when that is.
 *
 * The nodes cannot remember every client forever. But they apply an entry at different times, and their
 * clocks differ. If each node used its own clock, one could execute a command that another refuses, and their
 * states would differ (`--break session-local-expiry`). So the leader adds its time to each entry, and
 * sessions expire by these timestamps: at the same entry on all nodes (dissertation §6.3).
 *
 * A command of an unknown session must be refused. It could be the first command of a new session, but it
 * could also be a late retry of a command that was already executed (`--break session-autocreate`).
 */
import { append, inSession, openSession, put, scenario } from 'whitewater';

export default scenario({
  name: 'session-expires-by-the-logs-clock',
  title: 'A session expires at the same log entry on all nodes, and a late retry does not open it again',
  source: 'Raft dissertation §6.3',
  brokenBy: { 'session-local-expiry': ['state-machine-safety'], 'session-autocreate': ['exactly-once'] },

  play(world) {
    const cluster = world.cluster({
      nodes: 3,
      settings: { preVote: true, checkQuorum: true, sessionTimeoutUs: 1_000_000 },
    });
    const client = cluster.client();
    const values = (): unknown => cluster.nodes.map((node) => cluster.value(node, 'x'));
    cluster.until('node 1 leads', () => cluster.leader() === 1, { withinMs: 1000 });

    world.tell('A client opens a session, which expires one second after its last command, and appends a letter to x.');
    const opened = client.ask(1, openSession());
    cluster.run(10);
    world.expect('the session is open', opened.outcome, 2);
    client.ask(1, inSession(2, 1, append('x', 'a')));
    cluster.run(100);
    world.expect('all nodes have the letter', values(), ['a', 'a', 'a']);

    world.tell('Node 3 is isolated. After 900 ms, the client appends another letter. Its session is still valid.');
    cluster.isolate(3);
    cluster.run(800);
    const letter = inSession(2, 2, append('x', 'b'));
    const second = client.ask(1, letter);
    cluster.run(10);
    world.expect('the command succeeds', second.outcome, null);

    world.tell(
      'After another 600 ms, node 3 is connected again and applies the command. By its own clock, 1.5 s have passed.',
    );
    cluster.run(600);
    cluster.heal();
    cluster.until('node 3 has applied the command', () => cluster.commitIndex(3) === 4, { withinMs: 200 });
    world.expect('by the timestamps in the log, only 900 ms have passed on all nodes', values(), ['ab', 'ab', 'ab']);

    world.tell('Now the session is idle for two seconds, while another client writes.');
    cluster.run(2000);
    client.ask(1, put('y', 1));
    cluster.run(100);

    world.tell('The client does not know whether its second command succeeded, and repeats it.');
    const late = client.ask(1, letter);
    cluster.run(100);
    world.expect('its session has expired', late.outcome, 'refused: session-expired');
    world.expect('the letter is there only once on all nodes', values(), ['ab', 'ab', 'ab']);

    world.tell('So the client must read x to find out. For further commands it opens a new session.');
    const again = client.ask(1, openSession());
    cluster.run(100);
    world.expect('the new session has another id', again.outcome, cluster.lastIndex(1));
  },
});
