/**
 * The ranges of decisions.
 */
import { z } from 'zod';
import { micros } from '../faults/fields.ts';

export const flag = z.boolean('must be true or false');
export const time = z.custom<number>(
  (value) => micros.safeParse(value).success,
  'must be a whole number of microseconds',
);
export const wholeNumber = z.custom<number>(
  (value) => Number.isSafeInteger(value) && Number(value) >= 0,
  'must be a whole number, at least 0',
);
