/**
 * Hooks for common bugs: a node that asks for other effects than it should, or takes an event for another one.
 */
import { isEqual } from '../../../base/equal.ts';
import type { JournalRecord } from '../node/journal.ts';
import type { Message } from '../node/messages.ts';
import type { RaftState } from '../node/state.ts';
import type { Around, RaftEffect, RaftEvent } from './raft-variant.ts';

/** Replaces each effect of a step by others; `state` is the state after the step. */
export function rewrite(change: (effect: RaftEffect, state: Readonly<RaftState>) => readonly RaftEffect[]): Around {
  return (state, event, step, tookEffect) => {
    const usual = step(event);
    const effects = usual.flatMap((effect) => change(effect, state));
    if (!isEqual(effects, usual)) tookEffect();
    return effects;
  };
}

/** Gives the node another event than the one that happened. */
export function misread(change: (event: RaftEvent, state: Readonly<RaftState>) => RaftEvent): Around {
  return (state, event, step, tookEffect) => {
    const seen = change(event, state);
    if (!isEqual(seen, event)) tookEffect();
    return step(seen);
  };
}

/** Replaces the records that a node writes. */
export function rewriteRecords(change: (record: JournalRecord) => readonly JournalRecord[]): Around {
  return rewrite((effect) => [effect.type === 'persist' ? { ...effect, delta: effect.delta.flatMap(change) } : effect]);
}

/** Sends some messages immediately that should wait until a write is durable. */
export function sendBeforeSync(isMeant: (message: Message) => boolean): Around {
  const goesEarly = (effect: RaftEffect): boolean => effect.type === 'send' && isMeant(effect.message);
  return rewrite((effect) => {
    if (effect.type !== 'persist' || !effect.then.some(goesEarly)) return [effect];
    const write: RaftEffect = { ...effect, then: effect.then.filter((attached) => !goesEarly(attached)) };
    return [write, ...effect.then.filter(goesEarly)];
  });
}
