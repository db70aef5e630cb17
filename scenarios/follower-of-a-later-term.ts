/**
 * A node returns from isolation with a higher term than its leader.
 *
 * While it was isolated, it started one election after another, so its term increased. Now it rejects all
 * messages of the leader, because they are from an older term. Its replies contain its own term, and a leader
 * that reads this steps down: "if a candidate or leader discovers that its term is out of date, it
 * immediately reverts to follower state" (§5.1). After one more election, all nodes are in the same term.
 * With `--break no-stepdown`, the leader ignores the term of replies, and the node never follows anybody
 * again.
 *
 * With CheckQuorum, nodes that hear from a leader ignore vote requests (dissertation §4.2.3), so only the
 * replies can tell the leader. PreVote avoids that such a node deposes the leader at all (§9.6).
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'follower-of-a-later-term',
  title: 'A leader steps down when a reply contains a higher term',
  source: 'Raft §5.1; dissertation §4.2.3, §6.2',
  brokenBy: { 'no-stepdown': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 3, settings: { checkQuorum: true } });
    cluster.until('all nodes follow node 1', () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1), {
      withinMs: 1000,
    });

    world.tell('Node 3 is isolated for two seconds and starts one election after another.');
    cluster.isolate(3);
    cluster.run(2000);
    const later = cluster.term(3);
    world.expect('its term is higher now', later > cluster.term(1));
    const write = cluster.propose(1, put('x', 1));
    cluster.until('node 1 still leads the other two', () => write.answer?.type === 'ok', { withinMs: 100 });

    world.tell('Node 3 is connected again. It rejects the messages of node 1, which learns of the higher term.');
    cluster.heal();
    cluster.until('node 1 gives up its old term', () => cluster.term(1) >= later, { withinMs: 1000 });
    const next = cluster.until(
      'there is a leader of a later term',
      () => cluster.leaders().find((node) => cluster.term(node) >= later),
      { withinMs: 3000 },
    );
    cluster.run(1000);
    world.expect(
      'all nodes are in its term',
      cluster.nodes.map((node) => cluster.term(node)),
      cluster.nodes.map(() => cluster.term(next)),
    );
    world.expect('node 3 has the write that it missed', cluster.value(3, 'x'), 1);
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => cluster.log(next)),
    );
  },
});
