/**
 * Checks that leadership transfers work (dissertation §3.10). After all faults have ended, a transfer to a running
 * voter that has the leader's whole log must succeed. The leader must neither refuse it nor have to give it up, and a
 * majority must vote for the target, unless another node disturbs its election. The votes can still arrive too late,
 * because each of them waits for a disk.
 */
import type { Micros, NodeId } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import { isQuorum, isVoter } from '../quorum.ts';
import type { Asked, NodeView } from '../views.ts';

/** A transfer that must succeed. It began in `event`, when its leader was in `term`. */
interface Transfer {
  readonly target: NodeId;
  readonly term: number;
  readonly event: number;
}

/** The election of a transfer's target, which nothing has disturbed so far. */
interface Election extends Transfer {
  readonly begunUs: Micros;
  /** The nodes that have voted for the target, including itself. */
  readonly votes: NodeId[];
}

/** `electionUs`: the time in which the vote requests of a candidate arrive if nothing is amiss. */
export class TransfersSucceed implements Checker {
  readonly name = 'transfers-succeed';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  private readonly electionUs: Micros;
  /** By leader. Null: the leader is transferring its leadership, but need not succeed. */
  private readonly underWay = new Map<NodeId, Transfer | null>();
  /** The last request for a transfer that had to succeed, and that its leader answered in the same step. */
  private answeredAtOnce: Asked | null = null;
  private election: Election | null = null;
  private isHealed = false;

  constructor(context: CheckContext, electionUs: Micros) {
    this.context = context;
    this.electionUs = electionUs;
  }

  onHeal(): void {
    this.isHealed = true;
  }

  onCrash({ id }: NodeView): void {
    this.underWay.delete(id);
    this.election = null;
  }

  onAsked(node: NodeView, asked: Asked, answered: boolean): void {
    if (!this.isHealed || !answered || asked.wanted?.type !== 'leader') return;
    const isPossible = !this.underWay.has(node.id) && mustAccept(node, this.context.ghosts.node(asked.wanted.node));
    this.answeredAtOnce = isPossible ? asked : null;
  }

  onRefused(leader: NodeView, _reason: string, asked: Asked): void {
    if (asked !== this.answeredAtOnce || asked.wanted?.type !== 'leader' || leader.role !== 'leader') return;
    this.blameLeader(leader, 'transfer-refused', 'refused', asked.wanted.node, this.context.moment.event);
  }

  onTransfer(leader: NodeView, target: NodeId | null): void {
    const { id, currentTerm, role } = leader;
    if (target !== null) {
      const mustSucceed = this.isHealed && hasWholeLog(this.context.ghosts.node(target), leader);
      this.underWay.set(id, mustSucceed ? { target, term: currentTerm, event: this.context.moment.event } : null);
      return;
    }
    const transfer = this.underWay.get(id);
    this.underWay.delete(id);
    if (transfer?.term !== currentTerm || role !== 'leader') return;
    this.blameLeader(leader, 'transfer-given-up', 'gave up', transfer.target, transfer.event);
  }

  onVote({ id, currentTerm, votedFor, configuration }: NodeView): void {
    if (this.election?.target !== votedFor || currentTerm !== this.election.term + 1) return;
    this.election.votes.push(id);
    if (isQuorum(configuration, this.election.votes)) this.election = null;
  }

  onRole(node: NodeView): void {
    if (!this.isHealed || (node.role === 'follower' && node.id !== this.election?.target)) return;
    if (this.election !== null && node.role !== 'leader') this.judge(this.election);
    this.election = node.role === 'candidate' ? this.electionOf(node) : null;
  }

  /** Null unless this candidate is the target of a transfer, and a majority can vote for it. */
  private electionOf(candidate: NodeView): Election | null {
    const { id, currentTerm, configuration } = candidate;
    const transfer = [...this.underWay.values()].find((each) => each?.target === id && each.term === currentTerm - 1);
    const others = this.context.ghosts.nodes.filter((node) => node !== candidate && node.up);
    if (transfer === undefined || transfer === null || others.some((node) => node.currentTerm >= currentTerm)) {
      return null;
    }
    const willing = others.filter((node) => hasWholeLog(node, candidate)).map((node) => node.id);
    if (!isQuorum(configuration, [id, ...willing])) return null;
    return { begunUs: this.context.moment.nowUs, votes: [id], ...transfer };
  }

  /** The election has ended without a winner, or another one begins. */
  private judge({ target, term, event, begunUs }: Election): void {
    const waitedUs = this.context.moment.nowUs - begunUs;
    if (waitedUs < this.electionUs) return;
    const message =
      `The leader of term ${term} handed over to node ${target}, but after ${waitedUs / 1000} ms no ` +
      `majority had voted for it. It had the leader's whole log and no rival, and no fault occurred.`;
    this.reportViolation('target-not-elected', message, target, event);
  }

  private blameLeader({ id, currentTerm }: NodeView, clause: string, did: string, target: NodeId, event: number): void {
    const message =
      `Node ${id}, the leader of term ${currentTerm}, ${did} the transfer of its leadership to node ` +
      `${target}. But node ${target} was running and had the leader's whole log, and no fault occurred.`;
    this.reportViolation(clause, message, id, event);
  }

  private reportViolation(clause: string, message: string, node: NodeId, event: number): void {
    const source = 'dissertation §3.10';
    this.context.report({
      checker: this,
      clause,
      kinds: ['transfer'],
      message,
      source,
      node,
      involves: known(event),
      awaitedSince: event,
    });
  }
}

/** A leader may refuse a transfer while it changes the members. */
function mustAccept(leader: NodeView, target: NodeView | undefined): boolean {
  const { role, configuration, commitIndex } = leader;
  if (role !== 'leader' || configuration.oldVoters !== null || configuration.index > commitIndex) return false;
  return target !== undefined && target !== leader && isVoter(configuration, target.id) && hasWholeLog(target, leader);
}

/** Whether `node` is running and has the same log as `other`. */
function hasWholeLog(node: NodeView | undefined, { log }: NodeView): boolean {
  const { lastIndex } = log;
  if (node?.up !== true || node.log.lastIndex !== lastIndex) return false;
  return node.log.prefixHashAt(lastIndex) === log.prefixHashAt(lastIndex);
}
