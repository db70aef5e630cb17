/**
 * A leader crashes, and the cluster continues without it.
 *
 * Followers that do not hear from a leader for an election timeout start an election (§5.2). Committed
 * entries are on a majority of the nodes, and a winner needs the votes of a majority. So at least one of its
 * voters had each committed entry, and nodes only vote for a log that is at least as up-to-date as their own
 * (§5.4.1). Therefore the new leader has all committed entries. When the old leader restarts, it becomes a
 * follower and gets the entries that it missed.
 *
 * In this scenario, time passes by itself: messages take 1 ms, disk writes 0.5 ms, and timers fire normally.
 * One node misses the write and starts the first election. `--break no-uptodate` shows what happens if it can
 * win. With `--break fixed-timeout` there is never a leader, because all nodes start their elections at the
 * same time and vote for themselves.
 */
import { get, put, scenario } from 'whitewater';

export default scenario({
  name: 'leader-crash-and-failover',
  title: 'A leader crashes, another node takes over, and no committed entry is lost',
  source: 'Raft §5.2, §5.4.1, Fig. 4',
  brokenBy: { 'no-uptodate': ['leader-completeness'], 'fixed-timeout': [], 'slow-timeouts': [], 'needs-everybody': [] },

  play(world) {
    const cluster = world.cluster({ nodes: 5 });
    const first = cluster.until('there is a leader', () => cluster.leader(), { withinMs: 1000 });

    cluster.until(
      'all nodes have committed its first entry',
      () => cluster.nodes.every((node) => cluster.commitIndex(node) === 1),
      { withinMs: 1000 },
    );
    const behind = cluster.nodes.find((node) => node !== first) ?? first;

    world.tell(
      `Node ${first} leads. A client writes while node ${behind} is isolated, and the leader acknowledges the write.`,
    );
    cluster.isolate(behind);
    const write = cluster.propose(first, put('x', 1));
    cluster.until('the write is answered', () => write.answer?.type === 'ok', { withinMs: 1000 });

    world.tell(`Node ${first} crashes, and node ${behind} is connected again. Its election timeout expires first.`);
    cluster.crash(first);
    cluster.heal();
    cluster.until(`node ${behind} starts an election`, () => cluster.role(behind) === 'candidate', { withinMs: 1000 });
    const second = cluster.until('there is a new leader', () => cluster.leader(), { withinMs: 2000 });
    world.expect('the new leader has the write', second !== behind && second !== first);
    world.expect('its term is higher', cluster.term(second) > cluster.term(first));

    world.tell(`Node ${second} leads now. A client reads the value and writes again.`);
    const read = cluster.propose(second, get('x'));
    cluster.until('the read is answered', () => read.answer, { withinMs: 1000 });
    world.expect(
      'the read returns the written value',
      read.answer?.type === 'ok' ? read.answer.result.value : read.answer,
      1,
    );
    const more = cluster.propose(second, put('x', 2));
    cluster.until('the second write is answered', () => more.answer?.type === 'ok', { withinMs: 1000 });

    world.tell(`Node ${first} restarts and becomes a follower.`);
    cluster.restart(first);
    cluster.until('all nodes have caught up', () => cluster.nodes.every((node) => cluster.value(node, 'x') === 2), {
      withinMs: 1000,
    });
    world.expect(`node ${first} is a follower`, cluster.role(first), 'follower');
    world.expect('there is one leader', cluster.leaders(), [second]);
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => cluster.log(second)),
    );
  },
});
