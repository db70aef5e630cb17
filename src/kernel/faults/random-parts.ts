/**
 * Draws the parts of a random fault: nodes and durations.
 */
import { at } from '../../base/assert.ts';
import type { Stream } from '../../base/random.ts';
import type { Micros, NodeId } from '../../protocol.ts';

/** The run that faults are drawn for. */
export interface FaultDrawSettings {
  readonly nodes: readonly NodeId[];
  readonly timers: readonly string[];
  /** How long the system takes to react to a fault. */
  readonly reactionUs: Micros;
  readonly chaosUs: Micros;
  /** The kinds of faults that are on. */
  readonly kinds: ReadonlySet<string>;
}

/** A crash that belongs to a series of other faults. */
export interface TimedCrash {
  readonly at: Micros;
  readonly type: 'crash';
  readonly node: NodeId;
  readonly downUs: Micros;
}

export type RandomParts = ReturnType<typeof randomParts>;

/** Draws from `stream`. */
export function randomParts(stream: Stream, { nodes, timers, reactionUs }: FaultDrawSettings) {
  /** Mostly shorter than so many reaction times, sometimes up to three times as long. */
  const span = (reactions = 1): Micros => {
    const scale = stream.pick([20, 4, 1]);
    return 1 + Math.floor((stream.between(1, 300) * reactions * reactionUs) / (100 * scale));
  };
  /** At most one reaction time, and often much shorter. */
  const shortSpan = (): Micros => 1 + stream.below(Math.ceil(reactionUs / stream.pick([1, 5, 20])));
  const shuffled = (some = nodes): readonly NodeId[] => {
    const rest = some.slice();
    return some.map(() => at(rest.splice(stream.below(rest.length), 1), 0));
  };
  /** Damage to a disk shows only when its node restarts, so the node crashes a little later. */
  const crashAfter = <const Damage extends { readonly at: Micros; readonly node: NodeId }>(
    damage: Damage,
  ): readonly [Damage, TimedCrash] => [
    damage,
    { at: damage.at + span(), type: 'crash', node: damage.node, downUs: shortSpan() },
  ];
  const node = (): NodeId => stream.pick(nodes);
  return { stream, nodes, timers, reactionUs, node, span, shortSpan, shuffled, crashAfter };
}
