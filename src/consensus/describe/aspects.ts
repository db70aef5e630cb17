/**
 * Names for the aspects of a node. A change says which aspects it sets and which it depends on (`Change` in
 * `kernel/trace.ts`), and explanations find causes by them. Votes belong to a term and entries to an index, so that
 * later ones do not replace them.
 */
import type { NodeId } from '../../protocol.ts';

/** The vote of the node in a term: given or lost. */
export function voteOf(term: number): string {
  return `vote/${term}`;
}

/** The node was a candidate in a term. */
export function candidacyOf(term: number): string {
  return `candidacy/${term}`;
}

/** The node was elected in a term. */
export function leadOf(term: number): string {
  return `lead/${term}`;
}

/** The votes that the node has counted for itself. */
export function tallyOf(term: number): string {
  return `tally/${term}`;
}

/** The log entry at an index: appended or removed. */
export function entryOf(index: number): string {
  return `log/${index}`;
}

export function entriesOf(first: number, last: number): string[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => entryOf(first + i));
}

/** Of a leader: up to which index the log of a follower matches its own. */
export function matchOf(follower: NodeId): string {
  return `match/${follower}`;
}
