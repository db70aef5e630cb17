/**
 * Clients that a script controls. The script names the node for each attempt, and nothing is retried
 * automatically. An operation has a single attempt, or as many as the script makes. Observers see these
 * clients like any other.
 */
import type { Answer, NodeId, RequestId } from '../protocol.ts';
import type { Hooks } from './hooks.ts';
import type { Json } from './plan-parts.ts';

/** An attempt without an answer so far. */
interface Attempt {
  readonly client: number;
  readonly operation: number;
  /** Only the answer `ok` ends the operation, because further attempts may follow. */
  readonly mayFollow: boolean;
}

interface Repeatable {
  /** The command. Every attempt sends the same object. */
  readonly command: Json;
  /** The current attempt; null if there is none. */
  attempt: RequestId | null;
}

export class PlayedClients {
  private readonly hooks: Hooks;
  /** Attempts without an answer so far. */
  private readonly open = new Map<RequestId, Attempt>();
  /** The highest number of an operation that each client has begun. */
  private readonly begun = new Map<number, number>();
  /** Operations that may be attempted again, by `client/operation`. */
  private readonly repeatable = new Map<string, Repeatable>();

  constructor(hooks: Hooks) {
    this.hooks = hooks;
  }

  /**
   * Starts an attempt. `operation` is the number of an operation that may be attempted again. Without it,
   * this is the only attempt of a new operation. Returns the command to send, which is that of the first
   * attempt.
   */
  ask(client: number, node: NodeId, request: RequestId, command: Json, operation?: number): Json {
    const begun = this.begun.get(client) ?? 0;
    const number = operation ?? begun + 1;
    this.begun.set(client, Math.max(begun, number));
    const before = operation === undefined ? undefined : this.again(client, operation);
    const asked = before?.command ?? command;
    if (before === undefined) this.hooks.invoked?.(client, number, asked);
    if (operation !== undefined) this.repeatable.set(`${client}/${operation}`, { command: asked, attempt: request });
    this.open.set(request, { client, operation: number, mayFollow: operation !== undefined });
    this.hooks.attempted?.(client, number, request, node);
    return asked;
  }

  /**
   * Handles a node's answer, if one of these clients waits for it. A redirect ends an operation with a single
   * attempt as failed, because the command was certainly not applied.
   */
  answered(request: RequestId, answer: Answer): void {
    const asked = this.open.size === 0 ? undefined : this.open.get(request);
    if (asked === undefined) return;
    this.open.delete(request);
    const { client, operation, mayFollow } = asked;
    const repeatable = this.repeatable.get(`${client}/${operation}`);
    if (mayFollow && repeatable !== undefined) repeatable.attempt = null;
    if (mayFollow && answer.type === 'unknown') this.hooks.doubted?.(client, operation);
    if (mayFollow && answer.type !== 'ok') return;
    this.hooks.returned?.(client, operation, answer.type === 'redirect' ? REDIRECTED : answer);
  }

  /** The operation, if it has been attempted before. Its current attempt is given up. */
  private again(client: number, operation: number): Repeatable | undefined {
    const before = this.repeatable.get(`${client}/${operation}`);
    if (before === undefined || before.attempt === null) return before;
    this.open.delete(before.attempt);
    this.hooks.doubted?.(client, operation);
    return before;
  }
}

const REDIRECTED: Answer = { type: 'fail', reason: 'this node does not lead' };
