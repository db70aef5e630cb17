/**
 * Represents sets of nodes as integers, with one bit for each node of the plan. A run has such a set for each log
 * entry, so lists would take much memory.
 */
import { assert } from '../base/assert.ts';
import { MAX_NODES } from '../kernel/faults/fields.ts';
import type { NodeId } from '../protocol.ts';

export class NodeBits {
  /** In the order of their bits. */
  private readonly nodes: NodeId[] = [];
  /** By node. */
  private readonly bits: (number | undefined)[] = [];

  /** Returns `set` together with `node`, which must be a node of the plan. The empty set is 0. */
  with(set: number, node: NodeId): number {
    return set | (this.bits[node] ?? this.add(node));
  }

  /** `node` can be any ID, because a configuration may name nodes that do not exist. */
  has(set: number, node: NodeId): boolean {
    return (set & (this.bits[node] ?? 0)) !== 0;
  }

  nodesIn(set: number): readonly NodeId[] {
    return this.nodes.filter((node) => this.has(set, node));
  }

  private add(node: NodeId): number {
    assert(this.nodes.length < MAX_NODES, 'a cluster has too many nodes', node);
    return (this.bits[node] = 1 << (this.nodes.push(node) - 1));
  }
}
