/**
 * Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in the
 * logs of the leaders for all higher-numbered terms" (Raft Fig. 3). A leader is compared only with what was
 * committed in terms below its own. If votes arrive late, a node can become leader of an old term after a
 * newer leader has committed entries.
 */
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { NodeView } from '../views.ts';

export class LeaderCompleteness implements Checker {
  readonly name = 'leader-completeness';
  readonly class = 'outcome';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onLeader(node: NodeView): void {
    const index = this.context.ghosts.committedBelow(node.currentTerm);
    if (!this.lacks(node, index)) return;
    this.reportViolation(
      node,
      index,
      'becomeLeader',
      `Node ${node.id} became leader of term ${node.currentTerm}, but its log`,
    );
  }

  onCommit(node: NodeView): void {
    if (node.role === 'leader' && node.currentTerm < this.context.ghosts.highestTermLed) this.judgeLaterLeaders(node);
  }

  private judgeLaterLeaders(node: NodeView): void {
    const { ghosts } = this.context;
    const index = Math.min(node.commitIndex, ghosts.committedIndex);
    for (const leader of ghosts.leaders) {
      if (leader.currentTerm <= node.currentTerm || !this.lacks(leader, index)) continue;
      this.reportViolation(
        leader,
        index,
        'commit',
        `Node ${node.id}, the leader of term ${node.currentTerm}, committed index ${index}, ` +
          `but the log of node ${leader.id}, the leader of term ${leader.currentTerm},`,
      );
      return;
    }
  }

  private lacks({ log }: NodeView, index: number): boolean {
    return !this.context.ghosts.isIn(log, index);
  }

  private reportViolation(leader: NodeView, index: number, kind: string, what: string): void {
    const { ghosts, report } = this.context;
    const { term = 0, leaderTerm = 0, event } = ghosts.committed(index) ?? {};
    const inTerm = leaderTerm === term ? '' : ` in term ${leaderTerm}`;
    report({
      checker: this,
      clause: 'committed-entry-missing',
      kinds: [kind],
      message:
        `${what} lacks committed entries: ` +
        `the log was committed${inTerm} up to index ${index}, an entry of term ${term}.`,
      source: 'Raft Fig. 3, Leader Completeness; §5.4.3',
      node: leader.id,
      involves: known(event, ghosts.electionOf(leader.currentTerm)),
    });
  }
}
