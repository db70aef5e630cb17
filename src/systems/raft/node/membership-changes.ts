/**
 * Cluster membership changes: Raft §6, dissertation ch. 4. Adding or removing one voter takes one entry
 * (§4.1). Any other change of voters needs a joint configuration in between, in which both the old and the
 * new voters must agree (Raft §6). New nodes can join as learners first (§4.2.1). `active-configuration.ts`
 * keeps track of the configuration that a node uses.
 */
import type { ConfigurationCommand } from '../../../consensus/log/command.ts';
import type { Configuration } from '../../../consensus/log/configuration.ts';
import type { MembershipChange } from '../../../consensus/log/membership-change.ts';
import { type Refusal, refuse } from '../../../consensus/log/refusals.ts';
import type { RequestId } from '../../../protocol.ts';
import { type Effects, reply } from './effects.ts';
import { progressOf } from './quorum.ts';
import { appendEntriesToAll, appendToOwnLog } from './replication.ts';
import type { Rules } from './rules.ts';
import type { RaftState } from './state.ts';
import { stepDown } from './terms.ts';

/** Starts the change that an operator asks for, or replies why it is not possible. */
export function changeMembership(
  rules: Rules,
  state: RaftState,
  request: RequestId,
  change: MembershipChange,
  effects: Effects,
): void {
  const refusal = refusalOf(rules, state, change);
  if (refusal !== null) {
    effects.push(reply(request, refuse(refusal)));
    return;
  }
  const command = entryOf(rules.changed(state.adopted.configuration, change));
  state.waiting.set(appendToOwnLog(rules, state, command, effects), request);
}

function refusalOf(rules: Rules, state: RaftState, change: MembershipChange): Refusal | null {
  const named = change.type === 'changeVoters' ? change.voters : [change.node];
  if (named.some((node) => !state.nodes.includes(node))) return 'no-such-node';
  if (rules.pausesWrites(state)) return 'transfer-in-progress';
  if (rules.isChangeInProgress(state)) return 'change-in-progress';
  if (!rules.hasCommittedInTerm(state)) return 'no-entry-of-this-term-committed';
  // This check comes last: its reasons refer to the configuration, which is known to be committed only now.
  const objection = rules.objectionTo(state.adopted.configuration, change);
  if (objection !== null) return objection;
  if (change.type !== 'promoteLearner') return null;
  const progress = progressOf(state, change.node);
  return progress !== undefined && rules.isCaughtUp(state, progress) ? null : 'not-caught-up';
}

function entryOf({ voters, oldVoters, learners }: Configuration): ConfigurationCommand {
  return { type: 'configuration', voters, oldVoters, learners };
}

/**
 * Called when more entries are committed. If the joint configuration is committed, the leader appends the new
 * one, which then answers the operator. If a configuration without this leader is committed, the leader
 * informs the others and steps down. Raft §6.
 */
export function completeChange(rules: Rules, state: RaftState, effects: Effects): void {
  if (state.role !== 'leader' || state.adopted.index > state.commitIndex) return;
  const { index, configuration } = state.adopted;
  if (configuration.oldVoters !== null) {
    const request = state.waiting.get(index);
    state.waiting.delete(index);
    const next = appendToOwnLog(rules, state, entryOf({ ...configuration, oldVoters: null }), effects);
    if (request !== undefined) state.waiting.set(next, request);
  } else if (rules.isRemoved(state)) {
    appendEntriesToAll(rules, state, effects);
    stepDown(state, effects);
  }
}
