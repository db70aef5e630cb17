/** Describes how a node starts, and what it has lost since it last ran: its vote and entries of its log. */
import type { NodeView } from '../../facts/views.ts';
import type { Change } from '../../kernel/trace.ts';
import type { NodeId } from '../../protocol.ts';
import { entriesOf, voteOf } from './aspects.ts';
import { describeMembership, describeSnapshot } from './words.ts';

/** The node before it crashed, and how its log has changed since then. */
export interface EarlierLife {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly lastIndex: number;
  /** The first index that is missing or different; null: none. */
  readonly removedFrom: number | null;
  /** The first index that was not in memory before; null: none. */
  readonly appendedFrom: number | null;
}

/** `before` is null when the node starts for the first time. */
export function describeStart(node: NodeView, before: EarlierLife | null): readonly Change[] {
  const { currentTerm, votedFor, log, configuration } = node;
  const text = startOf(node);
  if (before !== null) {
    return [{ text, sets: ['role'], needs: [], heard: [] }, ...lostVotes(before, node), ...lostLog(before, node)];
  }
  const sets = ['role', ...entriesOf(1, log.lastIndex)];
  if (votedFor !== null) sets.push(voteOf(currentTerm));
  if (configuration.index > 0) sets.push('configuration');
  return [{ text, sets, needs: [], heard: [] }];
}

function startOf({ id, currentTerm, log, snapshot, configuration }: NodeView): string {
  const { firstIndex, lastIndex } = log;
  const held =
    lastIndex < firstIndex ? 'an empty log' : `a log up to index ${lastIndex} of term ${log.termAt(lastIndex)}`;
  const behind = snapshot === null ? '' : ` after ${describeSnapshot(snapshot)}`;
  const self = describeMembership(configuration, id);
  return `starts as a follower in term ${currentTerm} with ${held}${behind}${self === '' ? '' : ` (${self})`}`;
}

/** A node that has lost its term has lost its vote in that term too. */
function lostVotes(
  { term, votedFor: oldVote }: EarlierLife,
  { id, currentTerm, votedFor }: NodeView,
): readonly Change[] {
  const isLost = currentTerm < term || (currentTerm === term && oldVote !== null && votedFor !== oldVote);
  if (!isLost) return [];
  const terms: string[] = [];
  for (let lost = votedFor === null ? currentTerm : currentTerm + 1; lost <= term; lost++) terms.push(voteOf(lost));
  const text =
    oldVote === null
      ? `has forgotten that it was in term ${term}`
      : `has lost its vote for ${oldVote === id ? 'itself' : `node ${oldVote}`} in term ${term}`;
  return [{ text, sets: terms, needs: terms, heard: [] }];
}

/** Entries that were not on disk are lost. Entries that the node had removed only in memory are back. */
function lostLog({ lastIndex, removedFrom, appendedFrom }: EarlierLife, { log }: NodeView): readonly Change[] {
  const from = Math.min(removedFrom ?? Infinity, appendedFrom ?? Infinity);
  if (from === Infinity) return [];
  const described: string[] = [];
  if (removedFrom !== null) {
    described.push(
      removedFrom === lastIndex
        ? `has lost log entry ${removedFrom}`
        : `has lost log entries ${removedFrom} to ${lastIndex}`,
    );
  }
  if (appendedFrom !== null) described.push(`has its old log entries from index ${appendedFrom} on again`);
  const entries = entriesOf(from, Math.max(lastIndex, log.lastIndex));
  return [{ text: described.join(' and '), sets: entries, needs: entries, heard: [] }];
}
