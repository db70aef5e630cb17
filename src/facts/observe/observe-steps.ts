/** Tells the facts about one step of a node: what the node received, and what its mirror finds changed. */
import type { Effect, NodeEvent, NodeId, RequestId } from '../../protocol.ts';
import type { Meaning, NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { Mirrors } from './mirrors.ts';
import type { NodeMirror } from './node-mirror.ts';
import type { Requests } from './requests.ts';

/** The number of steps after which the views of the nodes are checked. */
const CHECKED_STEPS = 100;

export class StepObserver {
  private readonly contract: NodeContract;
  private readonly facts: Facts;
  private readonly mirrors: Mirrors;
  private readonly requests: Requests;
  private steps = 0;

  constructor(contract: NodeContract, facts: Facts, mirrors: Mirrors, requests: Requests) {
    this.contract = contract;
    this.facts = facts;
    this.mirrors = mirrors;
    this.requests = requests;
  }

  stepped(id: NodeId, event: NodeEvent, effects: readonly Effect[], state: unknown): void {
    const node = this.mirrors.of(id);
    if (this.steps < CHECKED_STEPS) {
      this.steps++;
      this.mirrors.checkView(id, state);
    }
    let heard: Meaning | null = null;
    if (event.type === 'message') {
      this.facts.onReceived(event.from, id, node);
      heard = this.contract.message?.(event.message) ?? null;
      if (heard !== null && heard.type === 'chunk') this.tellChunk(node, heard);
    } else if (event.type === 'request') {
      this.ask(node, event, effects);
    }
    node.step(event, heard);
    if (effects.length === 0 && heard !== null && heard.type === 'voteRequest') this.facts.onVoteRequestIgnored(node);
    if (node.readIndexes.length > 0) this.tellReadIndexes(node);
  }

  private tellChunk(node: NodeMirror, { snapshot, offset }: Meaning & { readonly type: 'chunk' }): void {
    this.facts.onChunk(node, snapshot.index, offset, node.piecesOf(snapshot));
  }

  private ask(node: NodeMirror, event: NodeEvent & { readonly type: 'request' }, effects: readonly Effect[]): void {
    const { request, command } = event;
    this.facts.onAsked(node, this.requests.arrive(request, command), answers(effects, request), request);
  }

  private tellReadIndexes(node: NodeMirror): void {
    for (const { request, index } of node.readIndexes) {
      const attempt = this.requests.answer(request);
      if (attempt !== undefined) this.facts.onReadIndex(node, request, index, attempt.asked);
    }
  }
}

function answers(effects: readonly Effect[], request: RequestId): boolean {
  for (const effect of effects) if (effect.type === 'reply' && effect.request === request) return true;
  return false;
}
