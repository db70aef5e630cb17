/**
 * A leader is on the smaller side of a network partition.
 *
 * It still believes that it leads and accepts writes, but cannot commit them, because they are only on a
 * minority. The majority elects a leader of a later term. So there are two leaders for a while, but of
 * different terms, which is allowed. When the partition heals, the old leader learns of the later term and
 * steps down (§5.1). Its uncommitted entries are replaced (§5.3), and the waiting client is told that the
 * outcome is unknown.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'old-leader-in-a-minority-partition',
  title: 'A leader in a minority partition commits nothing, and steps down when the partition heals',
  source: 'Raft §5.1, §5.2, §5.3',
  brokenBy: {
    'commit-no-min': ['state-machine-safety'],
    'stale-ae-accepted': ['role-changes'],
    'entry-of-an-old-term': ['log-matching', 'leader-append-only'],
  },

  play(world) {
    const cluster = world.cluster({ nodes: 5 });
    const old = cluster.until('there is a leader', () => cluster.leader(), { withinMs: 1000 });
    cluster.until(
      'all nodes have committed its first entry',
      () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1),
      { withinMs: 1000 },
    );

    const mate = cluster.nodes.find((node) => node !== old) ?? old;
    const majority = cluster.nodes.filter((node) => node !== old && node !== mate);
    world.tell(
      `Node ${old} leads. A network partition separates it and node ${mate} from nodes ${majority.join(', ')}.`,
    );
    cluster.partition([old, mate], majority);
    const lost = cluster.propose(old, put('x', 'old'));
    const young = cluster.until(
      'the majority elects a leader',
      () => majority.find((node) => cluster.role(node) === 'leader'),
      { withinMs: 2000 },
    );
    world.expect('the old leader still believes that it leads', cluster.role(old), 'leader');
    world.expect('the two leaders have different terms', cluster.term(young) > cluster.term(old));
    world.expect('the old leader has committed nothing more', cluster.commitIndex(old), 1);

    world.tell(`Node ${young} commits the write of another client.`);
    const kept = cluster.propose(young, put('x', 'new'));
    cluster.until('the write is answered', () => kept.answer?.type === 'ok', { withinMs: 1000 });
    world.expect('the write in the minority has no answer', lost.answer, null);

    world.tell('The partition heals.');
    cluster.heal();
    cluster.until('the old leader steps down', () => cluster.role(old) === 'follower', { withinMs: 1000 });
    world.expect('its client is told that the outcome is unknown', lost.answer?.type, 'unknown');
    cluster.until(
      'all nodes have applied the same write',
      () => cluster.nodes.every((node) => cluster.value(node, 'x') === 'new'),
      { withinMs: 1000 },
    );
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => cluster.log(young)),
    );
    world.expect('there is one leader', cluster.leaders().length, 1);
  },
});
