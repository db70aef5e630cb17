/** Tells the facts about one step of a node: what the node received, and what its mirror finds changed. */
import type { Observer } from '../../kernel/observer.ts';
import type { Effect, NodeEvent } from '../../protocol.ts';
import type { NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { Mirrors } from './mirrors.ts';
import type { NodeMirror } from './node-mirror.ts';
import type { Requests } from './requests.ts';

type EventOf<Type extends NodeEvent['type']> = NodeEvent & { readonly type: Type };

/** The number of steps after which the views of the nodes are checked. */
const CHECKED_STEPS = 100;

export function observeSteps(
  contract: NodeContract, facts: Facts, mirrors: Mirrors, requests: Requests,
): Required<Observer>['stepped'] {
  let steps = 0;

  function receive(node: NodeMirror, event: EventOf<'message'>, effects: readonly Effect[]): void {
    facts.onReceived(event.from, node.id, node);
    const heard = contract.message?.(event.message) ?? null;
    if (heard === null) {
      node.step(event, null);
      return;
    }
    const { type } = heard;
    if (type === 'chunk') facts.onChunk(node, heard.snapshot.index, heard.offset, node.piecesOf(heard.snapshot));
    node.step(event, heard);
    if (type === 'voteRequest' && effects.length === 0) facts.onVoteRequestIgnored(node);
  }

  function ask(node: NodeMirror, { request, command }: EventOf<'request'>, effects: readonly Effect[]): void {
    const isAnswered = effects.some((effect) => effect.type === 'reply' && effect.request === request);
    facts.onAsked(node, requests.arrive(request, command), isAnswered, request);
  }

  function tellReadIndexes(node: NodeMirror): void {
    for (const { request, index } of node.readIndexes) {
      const attempt = requests.answer(request);
      if (attempt !== undefined) facts.onReadIndex(node, request, index, attempt.asked);
    }
  }

  return (id, event, effects, state) => {
    const { node } = mirrors.of(id);
    if (steps < CHECKED_STEPS) {
      steps++;
      mirrors.checkView(id, state);
    }
    if (event.type === 'message') {
      receive(node, event, effects);
    } else {
      if (event.type === 'request') ask(node, event, effects);
      node.step(event, null);
    }
    if (node.readIndexes.length > 0) tellReadIndexes(node);
  };
}
