/**
 * Which node a client asks next. It takes the nodes in turn until one answers, and follows redirects. A redirect
 * can be out of date, so it does not change whose turn is next. Otherwise, nodes that name each other could keep
 * a client away from all others.
 */
import { at } from '../base/assert.ts';
import type { NodeId } from '../protocol.ts';

export class Rotation {
  private readonly nodes: readonly NodeId[];
  /** Nodes that were switched off for good. Clients do not ask them any more. */
  private readonly retired: ReadonlySet<NodeId>;
  /** The position of the node to ask. */
  private asked: number;
  /** The position of the last node that was asked because it was its turn. */
  private turn: number;
  private redirects = 0;
  /** How many attempts in a row had no answer, and after how many it is the next node's turn. */
  private unanswered = 0;
  private readonly patience: number;

  constructor(nodes: readonly NodeId[], retired: ReadonlySet<NodeId>, first: number, patience = 1) {
    this.nodes = nodes;
    this.retired = retired;
    this.patience = patience;
    this.asked = first;
    this.turn = first;
  }

  /** The node to ask. */
  get node(): NodeId {
    if (this.retired.size > 0 && this.retired.has(at(this.nodes, this.asked))) this.next();
    return at(this.nodes, this.asked);
  }

  /** An attempt had no answer. */
  wait(): void {
    if (++this.unanswered >= this.patience) this.next();
  }

  /** The node can't help. */
  next(): void {
    this.redirects = 0;
    this.unanswered = 0;
    this.turn = this.following(this.turn);
    if (this.turn === this.asked) this.turn = this.following(this.turn);
    this.asked = this.turn;
  }

  /**
   * The node has named another one. Returns false if it can't be asked, or if this was one redirect too many.
   * Then it is the next node's turn.
   */
  redirect(to: NodeId | undefined): boolean {
    const position = to === undefined || this.retired.has(to) ? -1 : this.nodes.indexOf(to);
    if (position < 0 || this.redirects >= this.nodes.length) {
      this.next();
      return false;
    }
    this.redirects++;
    this.asked = position;
    return true;
  }

  /** The node could help, so it is asked again. */
  stay(): void {
    this.turn = this.asked;
    this.redirects = 0;
    this.unanswered = 0;
  }

  private following(position: number): number {
    const { length } = this.nodes;
    for (let next = position + 1; next < position + length; next++) {
      if (!this.retired.has(at(this.nodes, next % length))) return next % length;
    }
    return position;
  }
}
