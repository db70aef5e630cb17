/**
 * Delta debugging (Zeller & Hildebrandt 2002) for any list in a case. It removes large parts first, until no
 * single element can be removed.
 */
import type { Case } from '../../run/cases/case-type.ts';
import { type Conversation, type FailingCase, type Taken, tryAny } from './conversation.ts';

/** Access to a list in a case. */
export interface Lens<Item> {
  /** A short name of the list. */
  readonly pass: string;
  items(testCase: Case): readonly Item[];
  /** Returns the case with only these items, in their order. Returns null if there is no valid case. */
  keep(testCase: Case, kept: readonly Item[]): Case | null;
}

/** Variants of a case, which may show the violation even if the case itself does not. */
export interface Variants {
  readonly count: number;
  vary(testCase: Case, variant: number): Case;
}

export const NO_VARIANTS: Variants = { count: 0, vary: (testCase) => testCase };

export function* reduce<Item>(from: FailingCase, lens: Lens<Item>, variants = NO_VARIANTS): Conversation {
  let failing = from;
  let size = lens.items(from.testCase).length;
  while (size >= 1) {
    const before = failing;
    failing = yield* sweep(failing, lens, variants, size);
    // The step with single elements is repeated until nothing more can be removed.
    if (size > 1 || failing === before) size = Math.floor(size / 2);
    size = Math.min(size, lens.items(failing.testCase).length);
  }
  return failing;
}

/** Removes every chunk of this size that can be removed, beginning with the last. */
function* sweep<Item>(from: FailingCase, lens: Lens<Item>, variants: Variants, size: number): Conversation {
  let failing = from;
  let end = lens.items(from.testCase).length;
  while (end > 0) {
    const without = leavingOut(failing.testCase, lens, size, end);
    const taken = yield* tryWithVariants(lens.pass, Math.ceil(end / size), without, variants);
    if (taken === null) return failing;
    failing = taken.failing;
    end = Math.min(end - (taken.index + 1) * size, lens.items(failing.testCase).length);
  }
  return failing;
}

/**
 * Returns a function that creates the case without one chunk. Chunks are counted backwards from `end`. The
 * function returns null if nothing would be removed.
 */
export function leavingOut<Item>(
  testCase: Case,
  lens: Lens<Item>,
  size: number,
  end: number,
): (chunk: number) => Case | null {
  const items = lens.items(testCase);
  return (chunk) => {
    const last = end - chunk * size;
    const smaller = lens.keep(testCase, [...items.slice(0, Math.max(0, last - size)), ...items.slice(last)]);
    return smaller !== null && lens.items(smaller).length < items.length ? smaller : null;
  };
}

/**
 * Proposes all candidates unchanged, and then the variants of each. The returned index is that of the
 * candidate.
 */
export function* tryWithVariants(
  pass: string,
  count: number,
  make: (index: number) => Case | null,
  variants: Variants,
): Conversation<Taken | null> {
  const plain = yield* tryAny(pass, count, make);
  if (plain !== null || variants.count === 0) return plain;
  const indexOf = (i: number): number => Math.floor(i / variants.count);
  const varied = yield* tryAny(pass, count * variants.count, (i) => {
    const candidate = make(indexOf(i));
    return candidate === null ? null : variants.vary(candidate, i % variants.count);
  });
  return varied === null ? null : { ...varied, index: indexOf(varied.index) };
}
