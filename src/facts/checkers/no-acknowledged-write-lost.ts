/**
 * Checks that answers to clients stay true (Raft §5.4). The log position in an answer must be committed, with
 * the same log that the answering node has. If the run completes its plan, a majority of the voters must
 * still be able to have the highest such position at the end.
 */
import type { NodeId } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { NodeView } from '../views.ts';

/**
 * `committedByNewVoters`: new voters are used from the time at which the leader adds them to its log. So a majority of
 * them has committed all earlier entries too. If they are used only when their entry is applied, the previous voters
 * may have done that.
 */
export class NoAcknowledgedWriteLost implements Checker {
  readonly name = 'no-acknowledged-write-lost';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly committedByNewVoters: boolean;
  private highest = 0;

  constructor(context: CheckContext, committedByNewVoters = true) {
    this.context = context;
    this.committedByNewVoters = committedByNewVoters;
  }

  onAcknowledged(node: NodeView, position: number, isOwn: boolean): void {
    const { ghosts, report } = this.context;
    const { id, log } = node;
    const committed = ghosts.committed(position);
    this.highest = Math.max(this.highest, Math.min(position, ghosts.committedIndex));
    const isCommitted = committed !== undefined && ghosts.isIn(log, position);
    if (isCommitted && isOwn) return;
    const [clause, what] = whatIsWrong(committed === undefined, isCommitted);
    report({
      checker: this,
      clause,
      kinds: ['reply'],
      message: `Node ${id} told a client that its operation took effect at index ${position}, ${what}.`,
      source: 'Raft §5.4, §8',
      node: id,
      involves: known(committed?.event),
    });
  }

  onEnd(nodes: readonly NodeView[], calm: boolean): void {
    const { ghosts, report } = this.context;
    const { configuration } = ghosts;
    if (!calm || configuration === undefined) return;
    const lacking = nodes.filter(({ up, log }) => up && !ghosts.isIn(log, this.highest)).map(({ id }) => id);
    const { voters, oldVoters } = configuration;
    // Nodes that are down may have the entry, so they count as if they had it.
    if ([voters, oldVoters].every((each) => each === null || this.isSafe(each, lacking))) return;
    report({
      checker: this,
      clause: 'lost-at-the-end',
      kinds: ['end'],
      message:
        `Clients received answers for operations up to index ${this.highest}, but at the end of the run ` +
        `nodes ${lacking.join(', ')} lack the entry that was committed there, so no majority can have it.`,
      source: 'Raft §5.4',
      involves: known(ghosts.committed(this.highest)?.event),
    });
  }

  /**
   * Whether enough voters can have the entry. If the previous voters may have committed it, half of them are enough,
   * because the others are no majority.
   */
  private isSafe(voters: readonly NodeId[], lacking: readonly NodeId[]): boolean {
    const having = voters.filter((voter) => !lacking.includes(voter)).length;
    return having * 2 > voters.length || (!this.committedByNewVoters && having * 2 === voters.length);
  }
}

function whatIsWrong(uncommitted: boolean, isCommitted: boolean): readonly [clause: string, what: string] {
  if (uncommitted) return ['answered-uncommitted', 'but that index was never committed'];
  if (!isCommitted) return ['answered-other-log', 'but a different log was committed there'];
  return ['answered-another-operation', 'but that entry contains another operation'];
}
