/** The random numbers of one life of a node. */
import { wordsFrom } from '../../../base/random.ts';
import { LOWEST_SEED } from '../../../kernel/decisions/node-seed.ts';

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/** Low seeds come from a world without randomness. */
export function isSteady(seed: number): boolean {
  return seed < LOWEST_SEED;
}

/**
 * Returns a function that works like `Math.random`. Without randomness, the first number is higher on nodes that come
 * later, so that nodes time out in their order. Each further one is the previous one plus the golden ratio, modulo 1.
 * So no node is always the first to time out, which some libraries need in order to elect a leader.
 */
export function nodeRandom(seed: number, nodes: number): () => number {
  if (isSteady(seed)) {
    let next = (seed + 0.5) / nodes;
    return () => {
      const number = next;
      next = (next + GOLDEN_RATIO) % 1;
      return number;
    };
  }
  const next = wordsFrom(seed);
  return () => next() / 0x1_0000_0000;
}
