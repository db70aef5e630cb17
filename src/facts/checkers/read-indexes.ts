/**
 * Checks the index from which a read is served: it must be at least the highest index that any node had applied when
 * the read reached its node (dissertation §6.4). Otherwise, the read can miss a write that was acknowledged before it.
 * This finds such reads even if no client happens to notice.
 */
import type { RequestId } from '../../protocol.ts';
import { type CheckContext, type Checker, known } from '../checker.ts';
import type { Asked, NodeView } from '../views.ts';

interface Arrival {
  /** The highest index that any node had applied. */
  readonly applied: number;
  readonly event: number;
  /** The event in which it was applied. */
  readonly appliedIn: number;
}

export class ReadIndexes implements Checker {
  readonly name = 'read-indexes';
  readonly class = 'outcome';
  private readonly context: CheckContext;
  /** By request. */
  private readonly waiting: (Arrival | undefined)[] = [];
  private applied = 0;
  private appliedIn = 0;

  constructor(context: CheckContext) {
    this.context = context;
  }

  onApply(_node: NodeView, index: number): void {
    if (index <= this.applied) return;
    this.applied = index;
    this.appliedIn = this.context.moment.event;
  }

  onAsked(_node: NodeView, { kind, way }: Asked, _answered: boolean, request: RequestId): void {
    if (kind !== 'read' || way === 'stale') return;
    const { applied, appliedIn } = this;
    this.waiting[request] = { applied, event: this.context.moment.event, appliedIn };
  }

  onReadIndex({ id }: NodeView, request: RequestId, index: number, { way }: Asked): void {
    const asked = this.waiting[request];
    this.waiting[request] = undefined;
    if (asked === undefined || index >= asked.applied) return;
    this.context.report({
      checker: this,
      clause: 'stale-index',
      kinds: [way],
      message:
        `Node ${id} may answer a read once it has applied index ${index}. ` +
        `But when it received the read, index ${asked.applied} had already been applied.`,
      source: 'dissertation §6.4',
      node: id,
      involves: known(asked.appliedIn, asked.event),
    });
  }
}
