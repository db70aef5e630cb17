/**
 * A leader numbers its rounds of messages to the followers, and notes the latest round to which a quorum has
 * replied. This proves that it was still the leader when that round began (diss. §6.4), and for how long no
 * other leader can be elected (§6.4.1).
 */
import type { NodeId } from '../../../protocol.ts';
import type { AppendEntriesReply, InstallSnapshotReply } from './messages.ts';
import { progressOf, quorumReached } from './quorum.ts';
import type { Rules } from './rules.ts';
import type { Progress, RaftState } from './state.ts';

/** A leader without replies forgets its oldest rounds, because they are too old to be of use. */
const MOST_ROUNDS = 64;

/** Called when a leader's term begins. Replies of earlier terms do not count. */
export function startRounds(state: RaftState): void {
  state.rounds = [];
  state.answeredRound = state.round;
  state.readRound = state.round;
  state.quorumAnsweredUs = null;
  state.leaseForfeited = false;
  beginRound(state);
}

/** Starts a new round. Messages contain the number of the current round. */
export function beginRound(state: RaftState): void {
  state.round += 1;
  if (!state.settings.leaseReads) return;
  if (state.rounds.length === MOST_ROUNDS) state.rounds.shift();
  state.rounds.push({ round: state.round, begunUs: state.nowUs });
}

/**
 * Returns the follower that sent this reply, and notes when it replied. Undefined if the sender is not a
 * member, or if the reply is not for this leader in this term.
 */
export function followerThatAnswers(
  rules: Rules,
  state: RaftState,
  from: NodeId,
  reply: AppendEntriesReply | InstallSnapshotReply,
): Progress | undefined {
  if (!rules.answersThisLeader(state, reply)) return undefined;
  const follower = progressOf(state, from);
  if (follower === undefined) return undefined;
  follower.heardUs = state.nowUs;
  noteRound(rules, state, follower, reply.round);
  return follower;
}

/**
 * A reply to a round also confirms all earlier rounds. The quorum is computed only if reads or leases need
 * it.
 */
function noteRound(rules: Rules, state: RaftState, follower: Progress, round: number): void {
  if (round <= follower.round) return;
  follower.round = round;
  if (state.settings.leaseReads || state.pendingReads.length > 0) noteAnswers(rules, state);
}

/**
 * Updates the latest round to which a quorum has replied. A leader that is the only voter confirms itself.
 */
export function noteAnswers(rules: Rules, state: RaftState): void {
  const answered = quorumReached(rules, state, 'round', state.round, state.answeredRound);
  if (answered <= state.answeredRound) return;
  state.answeredRound = answered;
  const { rounds } = state;
  let done = 0;
  for (const { round, begunUs } of rounds) {
    if (round > answered) break;
    state.quorumAnsweredUs = begunUs;
    done++;
  }
  if (done > 0) rounds.splice(0, done);
}
