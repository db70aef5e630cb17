/** Watches the writes among the last requests of a run, which must succeed. `clients.ts` says in which runs there are any. */
import type { Moment } from '../../kernel/observer.ts';
import type { Micros } from '../../protocol.ts';
import { typeIn } from './protocol-message.ts';
import type { JsonObject } from './vocabulary.ts';

export interface FinalWrite {
  readonly request: JsonObject;
  /** When it was sent for the first time. */
  readonly event: number;
  readonly timeUs: Micros;
}

export class FinalWrites {
  /** By the number of their operation. Null: the write has succeeded. */
  private readonly writes = new Map<number, FinalWrite | null>();

  asked(operation: number, request: JsonObject, { event, nowUs }: Moment): void {
    this.writes.set(operation, { request, event, timeUs: nowUs });
  }

  has(operation: number): boolean {
    return this.writes.has(operation);
  }

  answered(operation: number, reply: JsonObject): void {
    if (typeIn(reply) !== 'error') this.writes.set(operation, null);
  }

  /** The first write that has not succeeded; null if all have. */
  failed(): FinalWrite | null {
    return [...this.writes.values()].find((write) => write !== null) ?? null;
  }
}
