/**
 * Watches the writes among the last requests of a run, which must succeed. `clients.ts` says in which runs there are
 * any.
 */
import type { Moment } from '../../../kernel/observer.ts';
import type { Micros, RequestId } from '../../../protocol.ts';
import { typeIn } from '../node/protocol-message.ts';
import type { JsonObject, PrintedAnswer } from '../vocabulary.ts';

export interface FinalWrite {
  readonly request: JsonObject;
  /** When it was sent for the first time. */
  readonly event: number;
  readonly timeUs: Micros;
  /** Whether a node has acknowledged it, even if the client was not waiting any more. */
  isAcknowledged: boolean;
}

export class FinalWrites {
  /** By the number of their operation. Null: the write has succeeded. */
  private readonly writes = new Map<number, FinalWrite | null>();
  /** The operation of each attempt. */
  private readonly attempts = new Map<RequestId, number>();

  asked(operation: number, request: JsonObject, { event, nowUs }: Moment): void {
    this.writes.set(operation, { request, event, timeUs: nowUs, isAcknowledged: false });
  }

  has(operation: number): boolean {
    return this.writes.has(operation);
  }

  attempted(operation: number, request: RequestId): void {
    this.attempts.set(request, operation);
  }

  /** A node has printed an answer to any request. */
  printed({ request, body }: PrintedAnswer): void {
    const write = this.writes.get(this.attempts.get(request) ?? 0) ?? null;
    if (write !== null && typeIn(body) !== 'error') write.isAcknowledged = true;
  }

  answered(operation: number, reply: JsonObject): void {
    if (typeIn(reply) !== 'error') this.writes.set(operation, null);
  }

  /** The first write that has not succeeded; null if all have. */
  failed(): FinalWrite | null {
    return [...this.writes.values()].find((write) => write !== null) ?? null;
  }
}
