/**
 * Commitment: when a leader may commit an entry (Raft §5.3, §5.4.2), and how every node applies committed
 * entries. Followers learn the commit index in `replication.ts`.
 */
import type { Result } from '../../../consensus/log/command.ts';
import type { Entry } from '../../../consensus/log/entry.ts';
import { refuse } from '../../../consensus/log/refusals.ts';
import type { Answer } from '../../../protocol.ts';
import { type Effects, reply } from './effects.ts';
import { quorumReached } from './quorum.ts';
import type { Rules } from './rules.ts';
import type { RaftState, Signal } from './state.ts';
import type { Applied } from './state-machine.ts';

/**
 * "If there exists an N such that N > commitIndex ..." (Raft Fig. 2, Rules for Leaders). raft.tla
 * AdvanceCommitIndex.
 */
export function advanceCommitIndex(rules: Rules, state: RaftState, effects: Effects): void {
  const agreed = quorumReached(rules, state, 'matchIndex', rules.ownMatchIndex(state), state.commitIndex);
  if (agreed <= state.commitIndex || !rules.mayCommit(state, agreed)) return;
  state.commitIndex = agreed;
  applyCommitted(rules, state, effects);
}

/** The leader's own write is durable. This counts like an acknowledgement from a follower. */
export function handleOwnWrite(
  rules: Rules,
  state: RaftState,
  signal: Signal & { readonly type: 'durable' },
  effects: Effects,
): void {
  if (!rules.isOwnWrite(state, signal)) return;
  state.durableIndex = Math.max(state.durableIndex, signal.index);
  if (state.durableIndex > state.commitIndex) advanceCommitIndex(rules, state, effects);
}

/**
 * "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (Raft Fig.
 * 2).
 */
export function applyCommitted(rules: Rules, state: RaftState, effects: Effects): void {
  while (state.lastApplied < state.commitIndex) {
    const index = state.lastApplied + 1;
    const entry = state.log.entryAt(index);
    const applied = state.machine.apply(index, entry, rules.sessionClock(state, entry));
    const { stateHash } = state.machine;
    state.lastApplied = index;
    effects.push({ type: 'apply', index, command: entry.command, stateHash, tookEffect: applied.type === 'done' });
    const request = state.waiting.size === 0 ? undefined : state.waiting.get(index);
    if (request === undefined || entersJoint(entry)) continue;
    state.waiting.delete(index);
    effects.push(reply(request, answerOf(applied)));
  }
}

/**
 * Whether an entry starts a joint configuration. The operator gets an answer only when the configuration
 * after it is applied.
 */
function entersJoint({ command }: Entry): boolean {
  return command?.type === 'configuration' && command.oldVoters !== null;
}

function answerOf(applied: Applied): Answer<Result> {
  return applied.type === 'refused' ? refuse(applied.reason) : { type: 'ok', result: applied.result };
}
