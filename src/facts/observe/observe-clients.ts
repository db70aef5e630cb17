/** Tells the facts about operations, as their clients see them. */
import { PROBE } from '../../kernel/clients.ts';
import type { Observer } from '../../kernel/observer.ts';
import type { Answer, RequestId } from '../../protocol.ts';
import type { NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import { Requests } from './requests.ts';

export function observeClients(
  contract: NodeContract,
  facts: Facts,
  requests = new Requests(contract),
): Required<Pick<Observer, 'invoked' | 'attempted' | 'doubted' | 'returned'>> {
  const clients = new ClientObserver(contract, facts, requests);
  return {
    invoked: (client, operation, command) => clients.invoked(client, operation, command),
    attempted: (client, operation, request) => clients.attempted(client, operation, request),
    doubted: (client, operation) => clients.doubted(client, operation),
    returned: (client, operation, answer) => clients.returned(client, operation, answer),
  };
}

class ClientObserver {
  private readonly contract: NodeContract;
  private readonly facts: Facts;
  private readonly requests: Requests;
  private isFirstAttempt = false;

  constructor(contract: NodeContract, facts: Facts, requests: Requests) {
    this.contract = contract;
    this.facts = facts;
    this.requests = requests;
  }

  invoked(client: number, operation: number, command: unknown): void {
    this.isFirstAttempt = true;
    this.facts.onInvoked(this.requests.invoke(client, operation, command));
  }

  /** The first attempt immediately follows its invocation. */
  attempted(client: number, operation: number, request: RequestId): void {
    this.requests.attempt(client, operation, request);
    if (!this.isFirstAttempt) this.facts.onRetried();
    this.isFirstAttempt = false;
  }

  doubted(client: number, operation: number): void {
    const asked = this.requests.underWay(client, operation);
    if (asked !== undefined) this.facts.onDoubted(asked);
  }

  returned(client: number, operation: number, answer: Answer): void {
    const { contract, facts } = this;
    const asked = this.requests.end(client, operation);
    if (asked === undefined) return;
    if (client === PROBE && answer.type === 'ok') facts.onProbe(asked.call?.type === 'read' ? 'read' : 'write');
    if (answer.type === 'fail') facts.onFailed(asked);
    if (answer.type === 'unknown') facts.onGivenUp(asked);
    if (answer.type !== 'ok' || contract.result === undefined) return;
    const { index, value } = contract.result(answer.result);
    facts.onReturned(asked, index, value);
  }
}
