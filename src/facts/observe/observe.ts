/**
 * Turns everything that the world does with the nodes of a system into facts, given the system's description of its nodes. A step
 * that changed nothing costs a few comparisons.
 */
import { hashWords } from '../../base/digest.ts';
import type { Observer } from '../../kernel/observer.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { NodeId } from '../../protocol.ts';
import type { Meaning, NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import { isDamaged } from './journal-mirror.ts';
import { type Mirror, Mirrors } from './mirrors.ts';
import { observeClients } from './observe-clients.ts';
import { observeSteps } from './observe-steps.ts';
import { hashOf, hashValue, type PrefixHashOf } from './prefix-log.ts';
import { Requests } from './requests.ts';

export interface ObserveOptions extends Pick<Observer, 'settled' | 'mayProbe' | 'members'> {
  readonly facts: Facts;
  readonly prefixHashOf: PrefixHashOf;
}

export function observe(contract: NodeContract, { facts, prefixHashOf, ...answers }: ObserveOptions): Observer {
  const mirrors = new Mirrors(contract, facts, prefixHashOf);
  const requests = new Requests(contract);
  const { phase, fault, linkChanged, paused, undelivered, duplicated } = observeWorld(facts);
  const { booted, refused, crashed, retired, applied } = observeNodes(facts, mirrors, requests);
  const stepped = observeSteps(contract, facts, mirrors, requests);
  const { persisted, durable, sent } = observeDisks(contract, facts, mirrors);
  const { invoked, attempted, replied, doubted, returned } = observeClients(contract, facts, requests, mirrors);
  const { settled = yes, mayProbe = yes, members = () => mirrors.all().map(({ id }) => id) } = answers;
  // If the parts were spread into the result, its layout in memory would be different in each run, and each call would take longer.
  return {
    phase, fault, linkChanged, paused, undelivered, duplicated, booted, refused, crashed, retired, stepped, applied,
    persisted, durable, sent, invoked, attempted, replied, doubted, returned, settled, mayProbe, members,
    ended(calm) {
      facts.onEnd(mirrors.all(), calm);
    },
  };
}

/** Some methods of an observer, which it has in every run. */
type Part<Name extends keyof Observer> = Required<Pick<Observer, Name>>;

const yes = (): boolean => true;

function observeWorld(
  facts: Facts,
): Part<'phase' | 'fault' | 'linkChanged' | 'paused' | 'undelivered' | 'duplicated'> {
  return {
    phase(name) {
      if (name === 'heal') facts.onHeal();
    },
    fault(action) {
      if (isTrouble(action)) facts.onTrouble('forUs' in action ? action.forUs ?? 0 : 0);
    },
    linkChanged(from, to, open) {
      facts.onLink(from, to, open);
    },
    paused(id, untilUs) {
      facts.onPaused(id, untilUs);
    },
    undelivered(_from, _to, _message, reason) {
      if (reason === 'lost' || reason === 'dropped') facts.onTrouble(0);
    },
    duplicated() {
      facts.onDuplicated();
    },
  };
}

/** Cut links and crashes have facts of their own. Heals and requests cause no trouble. */
function isTrouble({ type }: FaultAction): boolean {
  return !['partition', 'cut', 'isolate', 'heal', 'request'].includes(type);
}

function observeNodes(
  facts: Facts, mirrors: Mirrors, requests: Requests,
): Part<'booted' | 'refused' | 'crashed' | 'retired' | 'applied'> {
  /** The last command that was applied at an index, and whether it took effect. Nodes agree, so most tell nothing new. */
  const commands: unknown[] = [];
  const effective: boolean[] = [];

  return {
    booted(id, state, recovered) {
      mirrors.boot(id, state, recovered);
    },
    refused(id, _reason, recovered = []) {
      const damaged = recovered.filter(isDamaged);
      if (damaged.length === 0) facts.onRefusedToRun(id);
      else facts.onRefusedToRun(id, damaged.some(({ synced }) => synced) ? 'synced' : 'unsynced');
    },
    crashed(id, damage) {
      const { node } = mirrors.of(id);
      node.up = false;
      facts.onCrash(node, damage);
    },
    retired(id) {
      const { node } = mirrors.of(id);
      node.up = false;
      facts.onRetired(node);
    },
    applied(id, index, command, stateHash, tookEffect) {
      const { node } = mirrors.of(id);
      const entry = node.entryAt(index);
      const isEntry = entry !== undefined && (entry.command === command || requests.isSame(entry.command, command));
      facts.onApply(node, index, isEntry ? hashOf(entry) : hashWords(entry?.term ?? 0, hashValue(command)), stateHash);
      if (commands[index] === command && effective[index] === tookEffect) return;
      commands[index] = command;
      effective[index] = tookEffect;
      const asked = requests.inEntry(command);
      if (asked !== null) facts.onEffect(node, index, asked, tookEffect);
    },
  };
}

function observeDisks(
  contract: NodeContract, facts: Facts, mirrors: Mirrors,
): Part<'persisted' | 'durable' | 'sent'> {
  const made = ({ node, journal }: Mirror, to: NodeId, promise: Meaning): void => {
    if (promise.type === 'vote') facts.onGrantMade(node, promise.term, to, journal);
    else if (promise.type === 'acknowledgement' && promise.matchIndex !== null) {
      facts.onAckMade(node, promise.term, promise.matchIndex, journal);
    }
  };

  return {
    persisted(id, delta, then, length) {
      const mirror = mirrors.of(id);
      if (delta.length > 0 && contract.record !== undefined) mirror.journal.write(delta, length);
      for (const effect of then) {
        if (effect.type !== 'send') continue;
        const meaning = contract.message?.(effect.message) ?? null;
        if (meaning !== null) made(mirror, effect.to, meaning);
      }
    },
    durable(id, length) {
      mirrors.of(id).journal.durable(length);
    },
    sent(from, to, message, madeAt, hung) {
      const meaning = contract.message?.(message) ?? null;
      if (meaning === null) return;
      const mirror = mirrors.of(from);
      const { node, journal } = mirror;
      if (!hung) made(mirror, to, meaning);
      const { type } = meaning;
      if (type === 'acknowledgement' && meaning.matchIndex !== null) facts.onAckLeft(node, meaning.term, meaning.matchIndex, journal, madeAt);
      else if (type === 'vote') facts.onGrantLeft(node, meaning.term, to, journal, madeAt);
      else if (type === 'preVoteRefusal') facts.onPreVoteRefused(node);
      else if (type === 'takeOver') facts.onTakeOverAsked(node, to);
      else if (type === 'chunk') facts.onChunkSent(node, to, meaning.snapshot.index, meaning.offset);
    },
  };
}
