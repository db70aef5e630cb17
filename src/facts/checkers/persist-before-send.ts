/**
 * Checks that persistent state is "updated on stable storage before responding to RPCs" (Raft Fig. 2). It
 * needs no crash to find a violation. When a node creates a reply, its journal must contain what the reply
 * promises. When the reply is sent, that part of the journal must be durable, unless a later record has
 * replaced it. Other records need not be durable.
 *
 * The checker covers votes, and acknowledgements of log entries and installed snapshots. A refusal or an
 * empty acknowledgement contains a term too, but that term promises nothing that could be broken.
 *
 * A node can vote in a term, learn of a later one, and write only that. Then it never votes in the earlier term again,
 * so the later term stands for the vote.
 */
import type { NodeId } from '../../protocol.ts';
import type { CheckContext, Checker } from '../checker.ts';
import type { JournalView, LogView, NodeView } from '../views.ts';

export class PersistBeforeSend implements Checker {
  readonly name = 'persist-before-send';
  readonly class = 'rule';
  private readonly context: CheckContext;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onGrantMade(node: NodeView, term: number, candidate: NodeId, journal: JournalView): void {
    const vote = journal.voteIn(term);
    if (vote?.votedFor === candidate || (vote === undefined && journal.passedAt(term) !== undefined)) return;
    const holds =
      vote === undefined
        ? 'has no record of that term'
        : `contains ${vote.votedFor === null ? 'no vote' : `a vote for node ${vote.votedFor}`}`;
    this.reportViolation(
      node,
      'vote-not-written',
      'grant',
      `Node ${node.id} voted for node ${candidate} in term ${term}, but its journal ${holds}.`,
    );
  }

  onGrantLeft(node: NodeView, term: number, candidate: NodeId, journal: JournalView, madeAt: number): void {
    const vote = journal.voteIn(term);
    const position =
      vote === undefined ? journal.passedAt(term) : vote.votedFor === candidate ? vote.position : undefined;
    if (position === undefined || position > madeAt || position <= journal.durableLength) return;
    this.reportViolation(
      node,
      'vote-not-durable',
      'grant',
      `Node ${node.id} sent its vote for node ${candidate} in term ${term} before it was on disk ` +
        `(the vote is record ${position} of its journal, of which ${journal.durableLength} were durable).`,
    );
  }

  onLeader(node: NodeView, votes: readonly NodeId[], journal: JournalView): void {
    const { id, currentTerm } = node;
    if (!votes.includes(id)) return;
    const vote = journal.voteIn(currentTerm);
    if (vote?.votedFor === id && vote.position <= journal.durableLength) return;
    const [clause, why] =
      vote?.votedFor === id ? ['vote-not-durable', 'is not durable'] : ['vote-not-written', 'is not in its journal'];
    this.reportViolation(
      node,
      clause,
      'becomeLeader',
      `Node ${id} counted its own vote to become leader of term ${currentTerm}, but that vote ${why}.`,
    );
  }

  onAckMade(node: NodeView, term: number, matchIndex: number, journal: JournalView): void {
    const clause = brokenByAck(node, term, matchIndex, journal);
    if (clause !== null) this.reportAck(node, clause, term, matchIndex, journal);
  }

  onAckLeft(node: NodeView, term: number, matchIndex: number, journal: JournalView, madeAt: number): void {
    // The journal may have compacted or removed the entry since the reply was created. Then the position of
    // the entry is not known.
    if (!isShown(journal.log, matchIndex)) return;
    // The same holds if the reply was created after the write.
    if (madeAt === journal.length && node.currentTerm !== term) return;
    const position = journal.positionOf(matchIndex);
    if (position <= madeAt && position > journal.durableLength) {
      this.reportAck(node, 'entry-not-durable', term, matchIndex, journal);
    }
  }

  private reportAck(node: NodeView, clause: AckClause, term: number, matchIndex: number, journal: JournalView): void {
    const wrong = WRONG_ACKS[clause](journal, matchIndex);
    this.reportViolation(
      node,
      clause,
      'acknowledge',
      `Node ${node.id} acknowledged index ${matchIndex} in term ${term}${wrong}.`,
    );
  }

  private reportViolation(node: NodeView, clause: string, kind: string, message: string): void {
    this.context.report({
      checker: this,
      clause,
      kinds: [kind],
      message,
      source: 'Raft Fig. 2, "Persistent state on all servers"',
      node: node.id,
    });
  }
}

type AckClause = 'term-not-written' | 'entry-not-written' | 'other-entry-written' | 'entry-not-durable';

/** The clause that an acknowledgement breaks when it is made; null if there is none. */
function brokenByAck(node: NodeView, term: number, matchIndex: number, journal: JournalView): AckClause | null {
  const { log } = journal;
  if (matchIndex > 0 && journal.term < term) return 'term-not-written';
  // In the leader's term, the node never removes entries that it has acknowledged. If the node is in another term
  // already, its logs may have changed since.
  if (node.currentTerm !== term) return null;
  if (matchIndex > log.lastIndex) return 'entry-not-written';
  if (!isShown(node.log, matchIndex) || !isShown(log, matchIndex)) return null;
  return log.prefixHashAt(matchIndex) === node.log.prefixHashAt(matchIndex) ? null : 'other-entry-written';
}

/** For each clause, the words that follow "Node 1 acknowledged index 2 in term 3". */
const WRONG_ACKS: { readonly [clause in AckClause]: (journal: JournalView, matchIndex: number) => string } = {
  'term-not-written': ({ term }) => `, but its journal ends in term ${term}`,
  'entry-not-written': ({ log }) => `, but the log in its journal ends at index ${log.lastIndex}`,
  'other-entry-written': () => ', but its journal differs from its log in memory up to that index',
  'entry-not-durable': (journal, matchIndex) =>
    ` before that entry was on disk (it is record ${journal.positionOf(matchIndex)} of its journal, ` +
    `of which ${journal.durableLength} were durable)`,
};

function isShown({ firstIndex, lastIndex }: LogView, index: number): boolean {
  return index >= firstIndex - 1 && index <= lastIndex;
}
