/**
 * The moments at which attacks can trigger a fault. Each system says which of its effects is which moment, so
 * that all attacks apply to it.
 */
import type { Point } from '../../kernel/triggers.ts';
import type { Effect, Vocabulary } from '../../protocol.ts';

export type PointName =
  /** A node stores its vote for another node. */
  | 'grants-vote'
  /** A candidate stores its new term and its own vote. */
  | 'becomes-candidate'
  /** The last effect of an election, before the leader's first append. */
  | 'becomes-leader'
  | 'leader-appends'
  | 'follower-appends'
  | 'truncates'
  | 'sends-entries'
  /** A leader sends entries of earlier terms, and none of its own term: Raft Fig. 8 (c). */
  | 'resends-older-entry'
  | 'changes-membership'
  /** A node writes a snapshot that it has taken or received. It trims its log later, or in the same write. */
  | 'writes-snapshot'
  | 'trims-log'
  | 'sends-snapshot'
  /** A leader asks another node to start an election immediately. */
  | 'hands-over'
  | 'acknowledges'
  /** A node writes anything. One step can write several times. */
  | 'writes'
  | 'leader-commits';

export type ConsensusPoints = { readonly [name in PointName]: Point };

type EffectType = Effect['type'];
type Matches<V extends Vocabulary, T> = (effect: Effect<V> & { readonly type: T }, state: V['state']) => boolean;

/** Returns a function that defines points with the types of one system. `matches` gets only effects of one type. */
export function pointsOf<V extends Vocabulary>(): <T extends EffectType>(effect: T, matches: Matches<V, T>) => Point {
  return (effect, matches) => {
    const point: { readonly effect: EffectType; matches(...given: Parameters<typeof matches>): boolean } = {
      effect,
      matches,
    };
    return point;
  };
}
