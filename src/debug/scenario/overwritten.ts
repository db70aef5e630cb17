/**
 * Finds entries that a node has applied although other entries are at their indexes at the end. They show the
 * damage that a broken rule has caused.
 */
import type { Command } from '../../consensus/log/command.ts';
import type { NodeId } from '../../protocol.ts';
import type { LogIndex, Term } from '../../systems/raft/node/state.ts';
import type { Observed } from './observed.ts';

/** An entry that was applied, and a different one that other nodes have at its index at the end. */
export interface Overwritten {
  readonly index: LogIndex;
  readonly applied: Content & { readonly by: NodeId };
  readonly now: Content & { readonly on: readonly NodeId[] };
}

interface Content {
  readonly term: Term;
  readonly command: Command | null;
}

/** An entry counts if the node that applied it has lost it, or if another node has applied the other one. */
export function findOverwritten(observed: Observed, nodes: readonly NodeId[]): readonly Overwritten[] {
  const found: Overwritten[] = [];
  for (const [index, [first, ...later]] of observed.applied) {
    if (first === undefined) continue;
    const holders = new Map<number, Content & { readonly on: NodeId[] }>();
    for (const node of nodes) {
      const entry = observed.entry(node, index);
      if (entry === undefined || entry.hash === first.entry.hash) continue;
      const { term, command } = entry;
      const holder = holders.get(entry.hash) ?? { term, command, on: [] };
      holder.on.push(node);
      holders.set(entry.hash, holder);
    }
    const { term, command } = first.entry;
    for (const [hash, now] of holders) {
      const isLost = now.on.includes(first.node) || later.some(({ entry }) => entry.hash === hash);
      if (isLost) found.push({ index, applied: { term, command, by: first.node }, now });
    }
  }
  return found.sort((a, b) => a.index - b.index || a.now.term - b.now.term);
}
