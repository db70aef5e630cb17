/**
 * Checks that a node votes for only one candidate in a term (Raft §5.2), even if it crashes in between. A
 * leader needs votes that a majority of the voters has really cast. While its configuration is joint, it
 * needs a majority of the old voters too (§6).
 *
 * A candidate's vote for itself matters only once the candidate has counted it. If it loses the vote in a
 * crash before that, no other node has seen it, so it may vote for another candidate.
 */
import type { NodeId } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import { setWithoutMajority } from '../quorum.ts';
import type { NodeView } from '../views.ts';

const SOURCE = 'Raft §5.2';

export class OneVotePerTerm implements Checker {
  readonly name = 'one-vote-per-term';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onGrantLeft(node: NodeView, term: number, candidate: NodeId): void {
    const { ghosts, report } = this.context;
    const first = ghosts.voteOf(node.id, term);
    if (first === undefined || first === candidate) return;
    report({
      checker: this,
      clause: 'two-votes-in-one-term',
      kinds: ['grant'],
      message:
        `Node ${node.id} granted its vote in term ${term} to node ${candidate}, ` +
        `but had already granted it to node ${first}.`,
      source: SOURCE,
      node: node.id,
      involves: known(ghosts.voteEvent(node.id, term)),
    });
  }

  onVoteCounted({ id, currentTerm }: NodeView, voter: NodeId): void {
    if (voter !== id) return;
    const { ghosts, report } = this.context;
    const first = ghosts.voteOf(id, currentTerm);
    if (first === undefined || first === id) return;
    report({
      checker: this,
      clause: 'two-votes-in-one-term',
      kinds: ['ownVote'],
      message: `Node ${id} counted its own vote in term ${currentTerm}, but had already granted it to node ${first}.`,
      source: SOURCE,
      node: id,
      involves: known(ghosts.voteEvent(id, currentTerm)),
    });
  }

  onLeader(node: NodeView, votes: readonly NodeId[]): void {
    const { id, currentTerm, configuration } = node;
    const cast: NodeId[] = [];
    for (const voter of votes) if (this.context.ghosts.voteOf(voter, currentTerm) === id) cast.push(voter);
    const lacking = setWithoutMajority(configuration, cast);
    if (lacking === undefined) return;
    const untallied = setWithoutMajority(configuration, votes);
    const [clause, what] =
      untallied === undefined
        ? [
            'votes-never-cast',
            cast.length === 0 ? 'but no node had voted for it' : `but only ${cast.join(', ')} had voted for it`,
          ]
        : ['no-quorum', `which are not a majority of the voters ${untallied.join(', ')}`];
    this.context.report({
      checker: this,
      clause,
      kinds: ['becomeLeader'],
      message: `Node ${id} became leader of term ${currentTerm} with the votes of nodes ${votes.join(', ')}, ${what}.`,
      source: SOURCE,
      node: id,
    });
  }
}
