/**
 * The reads that wait on a node. The library confirms each with an index, and the node answers it once it has applied
 * the log up to there. If the library does not react, the host asks again under the same id, as servers do.
 */
import type { NodeId, RequestId } from '../../../protocol.ts';
import { ContractError } from './proposals.ts';

export interface ConfirmedRead {
  readonly request: RequestId;
  readonly index: number;
}

interface WaitingRead {
  readonly key: string;
  /** How often the library was asked. */
  asked: number;
  /** Null until the library has confirmed the read. */
  index: number | null;
}

/** A read is given up after this many questions. */
const MOST_QUESTIONS = 6;

export class HostedReads {
  /** The reads that the last step confirmed. Checkers look at them. */
  confirmed: readonly ConfirmedRead[] = [];
  private readonly waiting = new Map<RequestId, WaitingRead>();
  private readonly node: NodeId;
  private readonly requested: Map<RequestId, NodeId>;

  /** `requested` contains the reads of all nodes in this run. */
  constructor(node: NodeId, requested: Map<RequestId, NodeId>) {
    this.node = node;
    this.requested = requested;
  }

  get areWaiting(): boolean {
    return this.waiting.size > 0;
  }

  add(request: RequestId, key: string): void {
    this.requested.set(request, this.node);
    this.waiting.set(request, { key, asked: 1, index: null });
  }

  /** A late confirmation of a read that was answered already means nothing. */
  confirm(request: RequestId, index: number): void {
    if (!Number.isSafeInteger(index) || index < 0) {
      throw new ContractError(`it confirmed a read with the index ${index}`);
    }
    if (this.requested.get(request) !== this.node) {
      throw new ContractError(`it confirmed the read ${request}, which node ${this.node} was never asked for`);
    }
    const read = this.waiting.get(request);
    if (read === undefined || read.index !== null) return;
    read.index = index;
    this.confirmed = [...this.confirmed, { request, index }];
  }

  /** Removes and returns the reads that can be answered. */
  ready(lastApplied: number): readonly { readonly request: RequestId; readonly key: string }[] {
    const ready: { request: RequestId; key: string }[] = [];
    for (const [request, { key, index }] of this.waiting) {
      if (index === null || index > lastApplied) continue;
      ready.push({ request, key });
    }
    for (const { request } of ready) this.waiting.delete(request);
    return ready;
  }

  /** Removes and returns the reads that have waited too long. `ask` is called for the others that are not confirmed. */
  askAgain(ask: (request: RequestId) => void): readonly RequestId[] {
    const late: RequestId[] = [];
    for (const [request, read] of this.waiting) {
      if (++read.asked > MOST_QUESTIONS) late.push(request);
      else if (read.index === null) ask(request);
    }
    for (const request of late) this.waiting.delete(request);
    return late;
  }
}
