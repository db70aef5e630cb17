/**
 * Decides whether a cluster that has lost nodes for good can still elect a leader. A remaining majority of
 * the voters is not enough. Example: of the voters 1, 2 and 3, node 3 is gone, and node 1 has begun to remove
 * node 2. Node 1 needs the vote of node 3. Node 2 does not know of the change yet and needs the vote of node
 * 1, which refuses because its own log is longer. No node can ever win again (Raft §5.4.1, §6).
 *
 * A node counts even if it does not start an election: if it could win but does not try, the checker must
 * report that. The result is valid as long as the logs stay the same, which means while there is no leader
 * that can commit.
 */
import type { Ghosts } from '../ghosts.ts';
import { isQuorum } from '../quorum.ts';
import type { NodeView } from '../views.ts';

/** All nodes that are not gone for good are assumed to run and to be connected. */
export function someoneCanWin(ghosts: Ghosts): boolean {
  const { nodes, gone } = ghosts;
  for (const node of nodes) {
    if (gone.has(node.id)) continue;
    const { voters, oldVoters } = node.configuration;
    const able = [...voters, ...(oldVoters ?? [])].filter(
      (voter) => !gone.has(voter) && !isAhead(ghosts.node(voter), node),
    );
    if (isQuorum(node.configuration, able)) return true;
  }
  return false;
}

/** Whether the log of `voter` is more up-to-date, so that it refuses its vote (Raft §5.4.1). */
function isAhead(voter: NodeView | undefined, candidate: NodeView): boolean {
  if (voter === undefined) return false;
  const [own, asked] = [voter.log, candidate.log];
  const [ownTerm, askedTerm] = [own.termAt(own.lastIndex), asked.termAt(asked.lastIndex)];
  return ownTerm === askedTerm ? own.lastIndex > asked.lastIndex : ownTerm > askedTerm;
}
