/** The errors of Maelstrom's protocol (its `doc/protocol.md`). */

export interface ErrorType {
  readonly code: number;
  /** Whether the request certainly did not take effect, and never will. */
  readonly isDefinite: boolean;
}

export const ERRORS = {
  'timeout': { code: 0, isDefinite: false },
  'node-not-found': { code: 1, isDefinite: true },
  'not-supported': { code: 10, isDefinite: true },
  'temporarily-unavailable': { code: 11, isDefinite: true },
  'malformed-request': { code: 12, isDefinite: true },
  'crash': { code: 13, isDefinite: false },
  'abort': { code: 14, isDefinite: true },
  'key-does-not-exist': { code: 20, isDefinite: true },
  'key-already-exists': { code: 21, isDefinite: true },
  'precondition-failed': { code: 22, isDefinite: true },
  'txn-conflict': { code: 30, isDefinite: true },
} as const satisfies Readonly<Record<string, ErrorType>>;
export type ErrorName = keyof typeof ERRORS;

const NAMES: ReadonlyMap<number, string> = new Map(Object.entries(ERRORS).map(([name, { code }]) => [code, name]));
const DEFINITE: ReadonlySet<number> = new Set(
  Object.values(ERRORS)
    .filter(({ isDefinite }) => isDefinite)
    .map(({ code }) => code),
);

/** Null for codes that the protocol does not define. Those from 1000 belong to the user's program. */
export function errorName(code: number): string | null {
  return NAMES.get(code) ?? null;
}

/** Codes that the protocol does not define are indefinite. */
export function isDefiniteError(code: number): boolean {
  return DEFINITE.has(code);
}
