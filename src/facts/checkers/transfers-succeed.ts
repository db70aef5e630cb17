/**
 * Checks that leadership transfers work (dissertation §3.10). After all faults have ended, a transfer to a running voter
 * that has the leader's whole log must succeed. The leader must neither refuse it nor have to give it up, and a majority
 * must vote for the target, unless another node disturbs its election. The votes can still arrive too late, because each
 * of them waits for a disk.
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
export function transfersSucceed({ moment, report }: CheckContext, electionUs: Micros): Checker {
  const nodes = new Map<NodeId, NodeView>();
  /** By leader. Null: the leader is transferring its leadership, but need not succeed. */
  const underWay = new Map<NodeId, Transfer | null>();
  /** The last request for a transfer that had to succeed, and that its leader answered in the same step. */
  let answeredAtOnce: Asked | null = null;
  let election: Election | null = null;
  let isHealed = false;

  const checker: Checker = {
    name: 'transfers-succeed',
    class: 'outcome',

    onBoot(node) {
      nodes.set(node.id, node);
    },
    onHeal() {
      isHealed = true;
    },
    onCrash({ id }) {
      underWay.delete(id);
      election = null;
    },
    onAsked(node, asked, answered) {
      if (!isHealed || !answered || asked.wanted?.type !== 'leader') return;
      const isPossible = !underWay.has(node.id) && mustAccept(node, nodes.get(asked.wanted.node));
      answeredAtOnce = isPossible ? asked : null;
    },
    onRefused(leader, _reason, asked) {
      if (asked !== answeredAtOnce || asked.wanted?.type !== 'leader' || leader.role !== 'leader') return;
      blameLeader(leader, 'transfer-refused', 'refused', asked.wanted.node, moment.event);
    },
    onTransfer(leader, target) {
      const { id, currentTerm, role } = leader;
      if (target !== null) {
        const mustSucceed = isHealed && hasWholeLog(nodes.get(target), leader);
        underWay.set(id, mustSucceed ? { target, term: currentTerm, event: moment.event } : null);
        return;
      }
      const transfer = underWay.get(id);
      underWay.delete(id);
      if (transfer?.term !== currentTerm || role !== 'leader') return;
      blameLeader(leader, 'transfer-given-up', 'gave up', transfer.target, transfer.event);
    },
    onVote({ id, currentTerm, votedFor, configuration }) {
      if (election?.target !== votedFor || currentTerm !== election.term + 1) return;
      election.votes.push(id);
      if (isQuorum(configuration, election.votes)) election = null;
    },
    onRole(node) {
      if (!isHealed || (node.role === 'follower' && node.id !== election?.target)) return;
      if (election !== null && node.role !== 'leader') judge(election);
      election = node.role === 'candidate' ? electionOf(node) : null;
    },
  };

  /** Null unless this candidate is the target of a transfer, and a majority can vote for it. */
  function electionOf(candidate: NodeView): Election | null {
    const { id, currentTerm, configuration } = candidate;
    const transfer = [...underWay.values()].find((each) => each?.target === id && each.term === currentTerm - 1);
    const others = [...nodes.values()].filter((node) => node !== candidate && node.up);
    if (transfer === undefined || transfer === null || others.some((node) => node.currentTerm >= currentTerm)) return null;
    const willing = others.filter((node) => hasWholeLog(node, candidate)).map((node) => node.id);
    return isQuorum(configuration, [id, ...willing]) ? { begunUs: moment.nowUs, votes: [id], ...transfer } : null;
  }

  /** The election has ended without a winner, or another one begins. */
  function judge({ target, term, event, begunUs }: Election): void {
    const waitedUs = moment.nowUs - begunUs;
    if (waitedUs < electionUs) return;
    const message = `The leader of term ${term} handed over to node ${target}, but after ${waitedUs / 1000} ms no `
      + `majority had voted for it. It had the leader's whole log and no rival, and no fault occurred.`;
    tell('target-not-elected', message, target, event);
  }

  function blameLeader(
    { id, currentTerm }: NodeView, clause: string, did: string, target: NodeId, event: number,
  ): void {
    const message = `Node ${id}, the leader of term ${currentTerm}, ${did} the transfer of its leadership to node `
      + `${target}. But node ${target} was running and had the leader's whole log, and no fault occurred.`;
    tell(clause, message, id, event);
  }

  function tell(clause: string, message: string, node: NodeId, event: number): void {
    const source = 'dissertation §3.10';
    report({ checker, clause, kinds: ['transfer'], message, source, node, involves: known(event), awaitedSince: event });
  }
  return checker;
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
