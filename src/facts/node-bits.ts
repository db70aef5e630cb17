/** Represents sets of nodes as integers, with one bit for each node. A run has a set for each log entry. */
import { assert } from '../base/assert.ts';
import type { NodeId } from '../protocol.ts';

/** A plan has no more nodes than this. */
const BITS = 31;

export class NodeBits {
  /** In the order of their bits. */
  private readonly nodes: NodeId[] = [];
  /** By node. */
  private readonly bits: (number | undefined)[] = [];

  /** The set that contains only this node. */
  of(node: NodeId): number {
    return this.bits[node] ?? this.add(node);
  }

  nodesIn(set: number): readonly NodeId[] {
    return this.nodes.filter((node) => (set & this.of(node)) !== 0);
  }

  private add(node: NodeId): number {
    assert(this.nodes.length < BITS, 'a cluster has too many nodes', node);
    return this.bits[node] = 1 << (this.nodes.push(node) - 1);
  }
}
