/**
 * Election Safety: "at most one leader can be elected in a given term" (Raft Fig. 3). This covers the whole
 * run: two leaders of the same term are a violation even if one had stepped down before the other was
 * elected.
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class ElectionSafety implements Checker {
  readonly name = 'election-safety';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onLeader(node: NodeView): void {
    const { ghosts, report } = this.context;
    const first = ghosts.leaderOf(node.currentTerm);
    if (first === undefined || first === node.id) return;
    report({
      checker: this,
      clause: 'two-leaders-in-one-term',
      kinds: ['becomeLeader'],
      message:
        `Node ${node.id} became leader of term ${node.currentTerm}, ` +
        `but node ${first} had already become leader of that term.`,
      source: 'Raft Fig. 3, Election Safety',
      node: node.id,
      involves: known(ghosts.electionOf(node.currentTerm)),
    });
  }
}
