/**
 * A known limit of Raft: one node can reach a majority, but no leader can be elected.
 *
 *        2 (one entry ahead)        4
 *       /
 *      1                            5
 *       \
 *        3
 *
 * Node 1 is connected to nodes 2 and 3, but 2 and 3 are not connected to each other. Nodes 4 and 5 are
 * isolated. Only a node with the newest log can win, which is node 2. But it reaches only node 1, and two of
 * five votes are not enough. Node 1 reaches three nodes, but its log is one entry behind, so node 2 refuses
 * its vote. So no node can win, and neither PreVote nor CheckQuorum changes this.
 *
 * The additional entry need not even be committed. Protocols such as Paxos, in which node 1 could win first
 * and then fetch the entry from node 2, do not have this limit. Raft promises less: it elects a leader while
 * a majority is connected *pairwise*. Whitewater's checkers require exactly that. See Howard & Abraham, "Raft
 * does not guarantee liveness in the face of network faults". OmniPaxos calls this the constrained election.
 */
import { put, scenario } from 'whitewater';

export default scenario({
  name: 'constrained-election',
  title: 'No leader can be elected if the node with the newest log reaches no majority: a known limit of Raft',
  source: 'Raft §5.4.1; Howard & Abraham 2020; OmniPaxos 2023',

  play(world) {
    for (const protection of [false, true]) {
      const how = protection ? 'with PreVote and CheckQuorum' : 'as in the paper';
      const cluster = world.cluster({
        name: how,
        nodes: 5,
        log: [1],
        logs: { 2: [1, 1] },
        settings: { preVote: protection, checkQuorum: protection },
      });
      world.tell(`${how}: only the links 1-2 and 1-3 work, and the log of node 2 is one entry ahead.`);
      cluster.connect([1, 2], [1, 3]);
      cluster.run(30_000);
      const highest = Math.max(...cluster.nodes.map((node) => cluster.term(node)));
      const terms = Array.from({ length: highest }, (_, i) => i + 1);
      world.expect(
        'no leader is elected in 30 seconds',
        terms.flatMap((term) => cluster.leadersOf(term)),
        [],
      );
      world.expect(
        protection ? 'no node even became a candidate' : 'although there were many elections',
        protection ? terms.length === 1 : terms.length > 50,
      );
      world.expect('the logs have not changed', cluster.logs(), [[1], [1, 1], [1], [1], [1]]);

      world.tell('The link 2-3 works again, so three nodes are connected pairwise.');
      cluster.connect([1, 2], [1, 3], [2, 3]);
      cluster.until('node 2 leads, because it has the newest log', () => cluster.role(2) === 'leader', {
        withinMs: 5000,
      });
      const write = cluster.propose(2, put('x', 1));
      cluster.until('a write succeeds', () => write.answer?.type === 'ok', { withinMs: 1000 });
      world.expect('the additional entry of node 2 is committed', cluster.value(2, 'x2'), 1);
    }
  },
});
