/**
 * Turns everything that the world does with the nodes of a system into facts, given the system's description of its
 * nodes. A step that changed nothing costs a few comparisons.
 */
import type { Observer } from '../../kernel/observer.ts';
import type { FaultAction } from '../../kernel/plan.ts';
import type { NodeContract } from '../contract.ts';
import type { Facts } from '../facts.ts';
import { isDamaged } from './journal-mirror.ts';
import { Mirrors } from './mirrors.ts';
import { observeClients } from './observe-clients.ts';
import { EffectObserver } from './observe-effects.ts';
import { StepObserver } from './observe-steps.ts';
import type { PrefixHashOf } from './prefix-log.ts';
import { Requests } from './requests.ts';

export interface ObserveOptions extends Pick<Observer, 'settled' | 'mayProbe' | 'members'> {
  readonly facts: Facts;
  readonly prefixHashOf: PrefixHashOf;
}

export function observe(contract: NodeContract, { facts, prefixHashOf, ...answers }: ObserveOptions): Observer {
  const mirrors = new Mirrors(contract, facts, prefixHashOf);
  const requests = new Requests(contract);
  const { phase, fault, linkChanged, paused, undelivered, duplicated } = observeWorld(facts);
  const { booted, refused, crashed, retired } = observeNodes(facts, mirrors);
  const { invoked, attempted, doubted, returned } = observeClients(contract, facts, requests);
  const steps = new StepObserver(contract, facts, mirrors, requests);
  const effects = new EffectObserver(contract, facts, mirrors, requests);
  const { settled = yes, mayProbe = yes, members = () => mirrors.all().map(({ id }) => id) } = answers;
  // The result is a plain object, because users may copy it. The frequent calls go on to classes, which V8 optimises
  // better. If the parts were spread into the result, its layout in memory would be different in each run, and each
  // call would take longer.
  return {
    phase,
    fault,
    linkChanged,
    paused,
    undelivered,
    duplicated,
    booted,
    refused,
    crashed,
    retired,
    invoked,
    attempted,
    doubted,
    returned,
    settled,
    mayProbe,
    members,
    stepped: (id, event, requested, state) => steps.stepped(id, event, requested, state),
    persisted: (id, delta, then, length) => effects.persisted(id, delta, then, length),
    durable: (id, length) => effects.durable(id, length),
    sent: (from, to, message, madeAt, hung) => effects.sent(from, to, message, madeAt, hung),
    applied: (id, index, command, stateHash, tookEffect) => effects.applied(id, index, command, stateHash, tookEffect),
    replied: (id, request, answer) => effects.replied(id, request, answer),
    ended(calm) {
      facts.onEnd(mirrors.all(), calm);
    },
  };
}

/** Some methods of an observer, which it has in every run. */
type Part<Name extends keyof Observer> = Required<Pick<Observer, Name>>;

const yes = (): boolean => true;

function observeWorld(facts: Facts): Part<'phase' | 'fault' | 'linkChanged' | 'paused' | 'undelivered' | 'duplicated'> {
  return {
    phase(name) {
      if (name === 'heal') facts.onHeal();
    },
    fault(action) {
      if (isTrouble(action)) facts.onTrouble('forUs' in action ? (action.forUs ?? 0) : 0);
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

function observeNodes(facts: Facts, mirrors: Mirrors): Part<'booted' | 'refused' | 'crashed' | 'retired'> {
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
      const node = mirrors.of(id);
      node.up = false;
      facts.onCrash(node, damage);
    },
    retired(id) {
      const node = mirrors.of(id);
      node.up = false;
      facts.onRetired(node);
    },
  };
}
