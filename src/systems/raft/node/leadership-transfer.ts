/**
 * Leadership transfer: dissertation §3.10. The leader stops accepting writes until the target has its whole
 * log, and then asks the target to start an election. If the target does not take over within an election
 * timeout, the leader continues.
 */
import { isVoter } from '../../../consensus/log/configuration.ts';
import { type Refusal, refuse } from '../../../consensus/log/refusals.ts';
import type { NodeId, RequestId } from '../../../protocol.ts';
import { type Effects, reply, send } from './effects.ts';
import type { TimeoutNow } from './messages.ts';
import { progressOf } from './quorum.ts';
import type { Rules } from './rules.ts';
import type { RaftState } from './state.ts';

/** An operator asks the leader to hand over to `target`. */
export function transferLeadership(
  rules: Rules,
  state: RaftState,
  request: RequestId,
  target: NodeId,
  effects: Effects,
): void {
  const refusal = refusalOf(state, target);
  if (refusal !== null) {
    effects.push(reply(request, refuse(refusal)));
    return;
  }
  state.transfer = { target, request, asked: false };
  const { electionTimeoutMaxUs: timeoutUs } = state.settings;
  effects.push({ type: 'setTimer', timer: 'transfer', minUs: timeoutUs, maxUs: timeoutUs });
  askToStand(rules, state, effects);
}

function refusalOf(state: RaftState, target: NodeId): Refusal | null {
  if (!state.nodes.includes(target)) return 'no-such-node';
  if (!isVoter(state.adopted.configuration, target)) return 'target-is-not-a-voter';
  if (target === state.id) return 'target-already-leads';
  return state.transfer === null ? null : 'transfer-in-progress';
}

/**
 * Sends TimeoutNow once the target has the whole log. From then on, other nodes may elect the target at any
 * time, so the leader's lease is no longer valid.
 */
export function askToStand(rules: Rules, state: RaftState, effects: Effects): void {
  const { transfer } = state;
  if (state.role !== 'leader' || transfer === null || transfer.asked) return;
  const target = progressOf(state, transfer.target);
  if (target === undefined || !rules.isReadyToLead(target.matchIndex, state.log.lastIndex)) return;
  transfer.asked = true;
  state.leaseForfeited = true;
  const request: TimeoutNow = { type: 'timeoutNow', term: state.currentTerm, leader: state.id };
  effects.push(send(transfer.target, request));
}

/**
 * The target did not take over in time. The leader continues. A deposed leader also ends up here if it has
 * not heard from the new one.
 */
export function abortTransfer(state: RaftState, effects: Effects): void {
  if (state.transfer === null) return;
  effects.push(reply(state.transfer.request, refuse('transfer-timed-out')));
  state.transfer = null;
}

/** The transfer is over, because this node knows who leads now: another node, or again itself. */
export function endTransfer(state: RaftState, leader: NodeId, effects: Effects): void {
  const { transfer, commitIndex: index } = state;
  if (transfer === null) return;
  const took = leader === transfer.target;
  effects.push(
    reply(transfer.request, took ? { type: 'ok', result: { index, value: null } } : refuse('another-node-leads')),
  );
  effects.push({ type: 'cancelTimer', timer: 'transfer' });
  state.transfer = null;
}
