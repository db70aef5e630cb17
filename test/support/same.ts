import { expect } from 'vitest';

/**
 * `toEqual` for data without functions that is compared many thousand times: only what differs as JSON is compared in
 * depth.
 */
export function expectSame(actual: unknown, expected: unknown): void {
  if (JSON.stringify(actual) !== JSON.stringify(expected)) expect(actual).toEqual(expected);
}
