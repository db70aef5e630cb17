/**
 * How clients get an operation done: they send it to a node, wait for the answer until a timeout, and ask again or
 * elsewhere until they have a definite answer or no attempts left.
 */
import { assert, unreachable } from '../base/assert.ts';
import type { Answer, Micros, NodeId, RequestId } from '../protocol.ts';
import type { Client, Operation } from './client.ts';
import { ClientLinks, type LinkHost } from './client-links.ts';
import type { Hooks } from './hooks.ts';
import type { Json, WorkloadSettings } from './plan-parts.ts';

/** How often the timeout of a test request is doubled at most. */
const MOST_DOUBLINGS = 5;

/** What the world does for attempts. */
export interface AttemptHost extends LinkHost {
  readonly nowUs: Micros;
  readonly hooks: Hooks;
}

export class Attempts {
  readonly links: ClientLinks;
  /** While they are suspended, clients receive answers, but send nothing. */
  areSuspended = false;
  private readonly settings: Pick<WorkloadSettings, 'attempts' | 'timeoutUs' | 'backoffUs' | 'retryUnknown'>;
  private readonly host: AttemptHost;
  private readonly nodeCount: number;
  private readonly onEnd: (client: Client, operation: Operation, answer: Answer) => void;

  /** Calls `onEnd` when an operation has ended. */
  constructor(
    settings: WorkloadSettings,
    nodes: readonly NodeId[],
    host: AttemptHost,
    onEnd: (client: Client, operation: Operation, answer: Answer) => void,
  ) {
    // A copy, for the same reason as in `network.ts`.
    const { attempts, timeoutUs, backoffUs, retryUnknown } = settings;
    this.settings = { attempts, timeoutUs, backoffUs, retryUnknown };
    this.host = host;
    this.nodeCount = nodes.length;
    this.links = new ClientLinks(settings, nodes, host);
    this.onEnd = onEnd;
  }

  /** Starts an operation. If `node` is given, only this node is asked. */
  begin(
    client: Client,
    number: number,
    command: Json,
    node: NodeId | null = null,
    mostAttempts = this.mostAttempts(client),
  ): Operation {
    const operation: Operation = {
      number,
      command,
      node,
      mostAttempts,
      attempts: 0,
      timeouts: 0,
      request: 0,
      deadlineUs: 0,
      resting: false,
      doubtful: false,
    };
    client.open.push(operation);
    this.host.hooks.invoked?.(client.number, number, command);
    this.attempt(client, operation);
    return operation;
  }

  /** Handles the attempts that have timed out, and starts those that are due. */
  continue(client: Client): void {
    const { nowUs } = this.host;
    if (!isAnyDue(client, nowUs)) return;
    for (const operation of client.open.slice()) {
      if (operation.deadlineUs > nowUs) continue;
      if (operation.resting) this.attempt(client, operation);
      else this.timedOut(client, operation);
    }
  }

  /** The client receives the answer to an attempt that it waits for. */
  answered(client: Client, request: RequestId, answer: Answer): void {
    const {
      rotation,
      character: { script },
    } = client;
    const operation = operationOf(client, request);
    assert(operation !== undefined, 'nobody waits for this answer', request);
    switch (answer.type) {
      case 'ok':
        if (operation.node === null) rotation.stay();
        this.end(client, operation, answer);
        break;
      case 'redirect': {
        const isFollowed = operation.node === null && rotation.redirect(answer.to);
        this.retry(client, operation, isFollowed ? 0 : this.settings.backoffUs);
        break;
      }
      case 'fail':
        if (script.retries?.(operation.command, answer.reason) === false) {
          this.end(client, operation, operation.doubtful ? UNKNOWN : answer);
          break;
        }
        if (operation.node === null) rotation.next();
        this.retry(client, operation, this.settings.backoffUs);
        break;
      case 'unknown':
        this.doubt(client, operation);
        this.retryDoubtful(client, operation, this.settings.backoffUs);
        break;
      default:
        unreachable(answer);
    }
  }

  /** The client gives up an operation that may have taken effect. */
  giveUp(client: Client, operation: Operation): void {
    this.end(client, operation, UNKNOWN);
  }

  private mostAttempts({ character: { role } }: Client): number {
    return role === 'client' ? this.settings.attempts : Infinity;
  }

  private attempt(client: Client, operation: Operation): void {
    const request = this.links.nextRequest();
    const node = operation.node ?? client.rotation.node;
    operation.attempts++;
    operation.resting = false;
    operation.request = request;
    operation.deadlineUs = this.host.nowUs + this.timeoutUs(client, operation);
    this.host.hooks.attempted?.(client.number, operation.number, request, node);
    const arrivesTwice = this.links.send(client, node, request, operation.command);
    if (arrivesTwice) this.doubt(client, operation);
  }

  /**
   * Test requests are repeated until they succeed. If they were repeated faster than the nodes can replicate
   * them, none would ever succeed in time. So the timeout grows, but only after each node had its turn, because
   * some of them may never answer.
   */
  private timeoutUs({ character: { role } }: Client, { timeouts }: Operation): Micros {
    const { timeoutUs } = this.settings;
    if (role !== 'probe') return timeoutUs;
    const rounds = Math.floor(timeouts / this.nodeCount);
    return timeoutUs * (1 << Math.min(MOST_DOUBLINGS, rounds));
  }

  private timedOut(client: Client, operation: Operation): void {
    operation.timeouts++;
    if (operation.node === null) client.rotation.wait();
    this.doubt(client, operation);
    this.retryDoubtful(client, operation, 0);
  }

  private doubt(client: Client, operation: Operation): void {
    operation.doubtful = true;
    this.host.hooks.doubted?.(client.number, operation.number);
  }

  private retryDoubtful(client: Client, operation: Operation, afterUs: Micros): void {
    const { role, script } = client.character;
    const mayRepeat = script.retriesUnknown?.(operation.command) ?? (role !== 'client' || this.settings.retryUnknown);
    if (mayRepeat) this.retry(client, operation, afterUs);
    else this.end(client, operation, UNKNOWN);
  }

  /** Retries, at once or later, if there are attempts left. */
  private retry(client: Client, operation: Operation, afterUs: Micros): void {
    this.links.forget(operation.request);
    if (operation.attempts >= operation.mostAttempts) {
      this.end(client, operation, operation.doubtful ? UNKNOWN : EXHAUSTED);
    } else if (afterUs === 0 && !this.areSuspended) {
      this.attempt(client, operation);
    } else {
      operation.resting = true;
      operation.request = 0;
      operation.deadlineUs = this.host.nowUs + afterUs;
    }
  }

  private end(client: Client, operation: Operation, answer: Answer): void {
    this.links.forget(operation.request);
    const position = client.open.indexOf(operation);
    assert(position >= 0, 'an operation ended twice', client.number, operation.number);
    if (position === 0) client.open.shift();
    else client.open.splice(position, 1);
    this.host.hooks.returned?.(client.number, operation.number, answer);
    this.onEnd(client, operation, answer);
  }
}

/** The operation whose current attempt is this request. */
export function operationOf({ open }: Client, request: RequestId): Operation | undefined {
  for (const operation of open) if (operation.request === request) return operation;
  return undefined;
}

function isAnyDue({ open }: Client, nowUs: Micros): boolean {
  for (const { deadlineUs } of open) if (deadlineUs <= nowUs) return true;
  return false;
}

const UNKNOWN: Answer = { type: 'unknown' };
const EXHAUSTED: Answer = { type: 'fail', reason: 'no node took it within the attempts allowed' };
