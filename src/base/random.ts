/**
 * Named random streams, the only source of randomness. Only this file imports seedrandom. Each stream is
 * named after what it decides, so that removing one node, link or client from a case does not change the
 * random numbers of the others. All results are integers.
 */
import alea from 'seedrandom/lib/alea.js';
import { assert } from './assert.ts';

const WORDS = 0x1_0000_0000;
const UNIT = 1 / WORDS;
/** Alea is a multiply-with-carry generator with this multiplier and a lag of three (Baagøe 2010). */
const MULTIPLIER = 2_091_639;
const UNSEEDED = -1;

/**
 * A stream of random 32-bit integers. Equal names produce equal numbers on every machine. The numbers are the same as
 * those of seedrandom's Alea. The library computes the first state, and `next` computes all later ones with integers,
 * which is faster.
 */
export class Stream {
  private name: string;
  /**
   * The state of the generator: its last three numbers and the carry. It is seeded at the first draw, because many
   * streams are never used.
   */
  private oldest = 0;
  private middle = 0;
  private newest = 0;
  private carry = UNSEEDED;
  /** A running hash of all numbers drawn so far, for the digest of the run. */
  drawn = 0;

  constructor(name: string) {
    assert(name.length > 0, 'a stream needs a name');
    this.name = name;
  }

  /** Restarts this object as the stream with another name. */
  rename(name: string): void {
    assert(name.length > 0, 'a stream needs a name');
    this.name = name;
    this.carry = UNSEEDED;
  }

  /** Returns an integer in [0, 2^32). */
  next(): number {
    return this.word() >>> 0;
  }

  /**
   * Like `next`, but returns the same 32 bits as a signed integer. V8 passes such a number to a function without an
   * allocation.
   */
  word(): number {
    if (this.carry === UNSEEDED) this.seed();
    const product = MULTIPLIER * (this.oldest >>> 0) + this.carry;
    const word = product | 0;
    this.oldest = this.middle;
    this.middle = this.newest;
    this.newest = word;
    this.carry = (product * UNIT) | 0;
    this.drawn = (Math.imul(this.drawn, 31) + word) | 0;
    return word;
  }

  /** Returns a uniformly distributed integer in [0, limit), for 1 <= limit <= 2^32. */
  below(limit: number): number {
    return scale(this.word(), 0, limit - 1);
  }

  /** Returns a uniformly distributed integer from `min` to `max`, both included. */
  between(min: number, max: number): number {
    return scale(this.word(), min, max);
  }

  /** Returns true with a probability of `ppm` parts per million. */
  chance(ppm: number): boolean {
    return happens(this.word(), ppm);
  }

  /** Returns one of `items`, which must not be empty. */
  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)];
    assert(item !== undefined, 'nothing to pick from');
    return item;
  }

  private seed(): void {
    const { s0, s1, s2, c } = alea(this.name, { state: true }).state();
    this.oldest = (s0 * WORDS) | 0;
    this.middle = (s1 * WORDS) | 0;
    this.newest = (s2 * WORDS) | 0;
    this.carry = c;
  }
}

/** Maps a random word to an integer from `min` to `max`, both included. */
export function scale(word: number, min: number, max: number): number {
  return min + Math.floor((word >>> 0) * UNIT * (max - min + 1));
}

/** Whether a random word stands for an event with a probability of `ppm` parts per million. */
export function happens(word: number, ppm: number): boolean {
  return word >>> 0 < threshold(ppm);
}

/**
 * Derives another decision from a random word that has decided something already. Each `salt` gives a result of its
 * own.
 */
export function follows(word: number, salt: number, ppm: number): boolean {
  return ppm > 0 && happens(mix32(word ^ salt), ppm);
}

/** Returns the limit below which `ppm` parts per million of all 32-bit words lie. */
export function threshold(ppm: number): number {
  return Math.floor(ppm * 4294.967296);
}

/** Derives a signed word from another one, so that the two look independent (the finaliser of MurmurHash3). */
export function mix32(word: number): number {
  let mixed = word | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

/** Returns a function that returns a random integer in [0, 2^32) each time, which depends only on `seed`. */
export function wordsFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x9e3779b9) | 0;
    return mix32(state) >>> 0;
  };
}
