/** Tells the facts about the effects of a step: what a node writes, promises, applies and answers. */
import { hashWords } from '../../base/digest.ts';
import type { Answer, Effect, NodeId, RequestId } from '../../protocol.ts';
import type { Meaning, NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import type { Mirrors } from './mirrors.ts';
import type { NodeMirror } from './node-mirror.ts';
import { hashOf, hashValue } from './prefix-log.ts';
import type { Requests } from './requests.ts';

/** Each public method implements the method of `Observer` with the same name. */
export class EffectObserver {
  private readonly contract: NodeContract;
  private readonly facts: Facts;
  private readonly mirrors: Mirrors;
  private readonly requests: Requests;
  /**
   * The last command that was applied at an index, and whether it took effect. Nodes agree, so most tell nothing new.
   */
  private readonly commands: unknown[] = [];
  private readonly effective: boolean[] = [];

  constructor(contract: NodeContract, facts: Facts, mirrors: Mirrors, requests: Requests) {
    this.contract = contract;
    this.facts = facts;
    this.mirrors = mirrors;
    this.requests = requests;
  }

  persisted(id: NodeId, delta: readonly unknown[], then: readonly Effect[], length: number): void {
    const { contract } = this;
    const node = this.mirrors.of(id);
    if (delta.length > 0 && contract.record !== undefined) node.journal.write(delta, length);
    for (const effect of then) {
      if (effect.type !== 'send') continue;
      const meaning = contract.message?.(effect.message) ?? null;
      if (meaning !== null) this.made(node, effect.to, meaning);
    }
  }

  durable(id: NodeId, length: number): void {
    this.mirrors.of(id).journal.durable(length);
  }

  sent(from: NodeId, to: NodeId, message: { readonly type: string }, madeAt: number, hung: boolean): void {
    const meaning = this.contract.message?.(message) ?? null;
    if (meaning === null) return;
    const node = this.mirrors.of(from);
    if (meaning.type !== 'acknowledgement') {
      this.sentOther(node, to, meaning, madeAt, hung);
    } else if (meaning.matchIndex !== null) {
      if (!hung) this.facts.onAckMade(node, meaning.term, meaning.matchIndex, node.journal);
      this.facts.onAckLeft(node, meaning.term, meaning.matchIndex, node.journal, madeAt);
    }
  }

  applied(id: NodeId, index: number, command: unknown, stateHash: number, tookEffect: boolean): void {
    const { facts, requests, commands, effective } = this;
    const node = this.mirrors.of(id);
    const entry = node.entryAt(index);
    const isEntry = entry !== undefined && requests.isSame(entry.command, command);
    facts.onApply(node, index, isEntry ? hashOf(entry) : hashWords(entry?.term ?? 0, hashValue(command)), stateHash);
    if (commands[index] === command && effective[index] === tookEffect) return;
    commands[index] = command;
    effective[index] = tookEffect;
    const asked = requests.inEntry(command);
    if (asked !== null) facts.onEffect(node, index, asked, tookEffect);
  }

  replied(id: NodeId, request: RequestId, answer: Answer): void {
    const { contract, facts, requests } = this;
    const attempt = requests.answer(request);
    if (answer.type === 'redirect') facts.onRedirected();
    if (attempt === undefined) return;
    const node = this.mirrors.of(id);
    const { asked, command } = attempt;
    facts.onAnswered(node, asked);
    if (answer.type === 'fail') facts.onRefused(node, answer.reason, asked);
    if (answer.type !== 'ok' || contract.result === undefined) return;
    const { index, value } = contract.result(answer.result);
    const entry = asked.kind === 'operation' || asked.kind === 'openSession' ? node.entryAt(index) : undefined;
    facts.onAcknowledged(node, index, entry === undefined || requests.isSame(entry.command, command), asked, value);
  }

  private sentOther(node: NodeMirror, to: NodeId, meaning: Meaning, madeAt: number, hung: boolean): void {
    const { facts } = this;
    const { type } = meaning;
    if (!hung) this.made(node, to, meaning);
    if (type === 'vote') facts.onGrantLeft(node, meaning.term, to, node.journal, madeAt);
    else if (type === 'preVoteRefusal') facts.onPreVoteRefused(node);
    else if (type === 'takeOver') facts.onTakeOverAsked(node, to);
    else if (type === 'chunk') facts.onChunkSent(node, to, meaning.snapshot.index, meaning.offset);
  }

  private made(node: NodeMirror, to: NodeId, promise: Meaning): void {
    const { journal } = node;
    if (promise.type === 'vote') this.facts.onGrantMade(node, promise.term, to, journal);
    else if (promise.type === 'acknowledgement' && promise.matchIndex !== null) {
      this.facts.onAckMade(node, promise.term, promise.matchIndex, journal);
    }
  }
}
