/**
 * A follower that was isolated gets the entries that it missed.
 *
 * The leader does not know where the follower's log ends. So each message names the entry before the new
 * ones. If the follower does not have this entry, the leader tries an earlier one. When both logs agree, it
 * sends all missing entries (§5.3). In its rejection, the follower names the term of its conflicting entry
 * and the first index of this term. So the leader can skip a whole term at a time.
 *
 * Node 3 is isolated while 20 entries are committed. A message contains at most 4 of them.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'lagging-follower-catches-up',
  title: 'A follower that was isolated catches up in batches',
  source: 'Raft §5.3',

  play(world) {
    const cluster = world.cluster({ nodes: 3, settings: { maxBatchEntries: 4 } });
    const leader = cluster.until('there is a leader', () => cluster.leader(), { withinMs: 1000 });
    const away = cluster.nodes.filter((node) => node !== leader).at(-1) ?? leader;

    world.tell(`Node ${leader} leads. Node ${away} is isolated, and 20 writes are committed without it.`);
    cluster.isolate(away);
    for (let i = 1; i <= 20; i++) cluster.propose(leader, put(`key ${i}`, i));
    cluster.until('all 20 writes are committed', () => cluster.commitIndex(leader) === 21, { withinMs: 1000 });
    const missed = 21 - cluster.log(away).length;
    world.expect(`node ${away} has missed them`, missed >= 20);

    world.tell('The network heals before the follower becomes a candidate.');
    cluster.heal();
    cluster.until('the follower has the whole log', () => cluster.commitIndex(away) === 21, { withinMs: 1000 });
    world.expect(
      'all logs are equal',
      cluster.logs(),
      cluster.nodes.map(() => cluster.log(leader)),
    );
    world.expect('it has applied the last write', cluster.value(away, 'key 20'), 20);
    world.expect(`node ${leader} still leads`, cluster.leader(), leader);
  },
});
