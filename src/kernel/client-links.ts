/**
 * The connections between clients and nodes. Requests and answers take some time, and can be lost. Requests can
 * also arrive twice. A client can be next to one of the nodes. It then can't reach the nodes that a cut separates
 * from that one.
 */
import { at } from '../base/assert.ts';
import type { Micros, NodeId, RequestId } from '../protocol.ts';
import type { Client } from './client.ts';
import { answerFate, type ClientOdds, requestFate } from './decisions/client-fate.ts';
import type { Json, WorkloadSettings } from './plan-parts.ts';

/** What the world does for these connections. */
export interface LinkHost {
  request(node: NodeId, request: RequestId, command: Json, delayUs: Micros): void;
  /** Whether messages between these nodes get lost now, because their link is cut. */
  isCut(from: NodeId, to: NodeId): boolean;
}

export class ClientLinks {
  private readonly nodes: readonly NodeId[];
  private readonly host: LinkHost;
  private readonly isNearNode: boolean;
  private odds: ClientOdds;
  /** The clients that wait for an answer, by request. */
  private readonly waiting: (Client | undefined)[] = [];
  lastRequest: RequestId = 0;

  constructor(
    { latency, lossPpm = 0, duplicatePpm = 0, nearNode = false }: WorkloadSettings,
    nodes: readonly NodeId[],
    host: LinkHost,
  ) {
    this.nodes = nodes;
    this.host = host;
    this.isNearNode = nearNode;
    this.odds = { latency, lossPpm, duplicatePpm };
  }

  /** From now on, nothing is lost or duplicated at random. */
  calm(): void {
    this.odds = { latency: this.odds.latency, lossPpm: 0, duplicatePpm: 0 };
  }

  /** A number for a request of an operator or a script, which no client waits for. */
  nextRequest(): RequestId {
    return ++this.lastRequest;
  }

  /** Sends a request. Returns whether it arrives twice. */
  send(client: Client, node: NodeId, request: RequestId, command: Json): boolean {
    this.waiting[request] = client;
    const fate = client.choices.decide(requestFate, ++client.requests, this.odds);
    const { lost, delayUs, duplicated } = fate;
    const near = this.near(client);
    if (lost || (near !== null && this.host.isCut(near, node))) return false;
    this.host.request(node, request, command, delayUs);
    if (!duplicated) return false;
    // An operator's commands have no session. A late copy could undo the operator's later changes.
    const laterUs = client.character.role === 'client' ? fate.duplicateDelayUs : delayUs;
    // The client does not wait for the answer to the copy, so the copy has a number of its own.
    this.host.request(node, this.nextRequest(), command, delayUs + laterUs);
    return true;
  }

  /** The client no longer waits for the answer to this request. */
  forget(request: RequestId): void {
    this.waiting[request] = undefined;
  }

  /** The client that waits for this answer of `node`, and how long the answer takes. Undefined: it reaches nobody. */
  receiver(request: RequestId, node: NodeId): { readonly client: Client; readonly delayUs: Micros } | undefined {
    const client = this.waiting[request];
    if (client === undefined) return undefined;
    const { lost, delayUs } = client.choices.decide(answerFate, ++client.answers, this.odds);
    const near = this.near(client);
    return lost || (near !== null && this.host.isCut(node, near)) ? undefined : { client, delayUs };
  }

  private near({ number, character: { role } }: Client): NodeId | null {
    return this.isNearNode && role === 'client' ? at(this.nodes, number % this.nodes.length) : null;
  }
}
