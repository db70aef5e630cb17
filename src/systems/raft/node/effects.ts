/**
 * Functions that create the effects of a node. Effects, records and messages are readonly, and those that are
 * always the same are created once.
 */
import type { Result } from '../../../consensus/log/command.ts';
import type { Answer, Effect, NodeId, RequestId } from '../../../protocol.ts';
import type { JournalRecord } from './journal.ts';
import type { Message } from './messages.ts';
import type { Raft, RaftState } from './state.ts';

/** The effects of one step, in order. */
export type Effects = Effect<Raft>[];

export const cancelElectionTimer: Effect<Raft> = { type: 'cancelTimer', timer: 'election' };
export const cancelHeartbeatTimer: Effect<Raft> = { type: 'cancelTimer', timer: 'heartbeat' };

/** An empty `delta` for `persist`. Such a write is durable as soon as all earlier writes are. */
export const nothing: readonly JournalRecord[] = [];
const noEffects: readonly Effect<Raft>[] = [];

export function send(to: NodeId, message: Message): Effect<Raft> {
  return { type: 'send', to, message };
}

/**
 * Sends a reply after `delta` and all earlier writes are durable: "updated on stable storage before
 * responding to RPCs" (Raft Fig. 2).
 */
export function replyOnceDurable(delta: readonly JournalRecord[], to: NodeId, reply: Message): Effect<Raft> {
  return { type: 'persist', delta, then: [send(to, reply)] };
}

/** Writes `delta`. The effects in `then` happen after this write and all earlier ones are durable. */
export function persist(delta: readonly JournalRecord[], then: readonly Effect<Raft>[] = noEffects): Effect<Raft> {
  return { type: 'persist', delta, then };
}

export function reply(request: RequestId, answer: Answer<Result>): Effect<Raft> {
  return { type: 'reply', request, answer };
}

/** Refers a client to the leader, if it is known. */
export function redirect(request: RequestId, leader: NodeId | null): Effect<Raft> {
  return reply(request, leader === null ? { type: 'redirect' } : { type: 'redirect', to: leader });
}

export function hardState(state: RaftState): JournalRecord {
  return { type: 'hardState', term: state.currentTerm, votedFor: state.votedFor };
}
