/**
 * The next operation of a client, which `make` creates from its draws. Null skips it. It has its own stream,
 * so that a client requests the same operations in the same order however often it must retry.
 */
import type { Draw } from '../choices.ts';
import type { Json } from '../plan-parts.ts';
import type { Decision } from './decision.ts';

export const nextOperation: Decision<(draw: Draw) => Json | null, Json> = {
  draw: (streams, make) => make(streams.apart('operation')),
  idle: (make) => make({ below: () => 0, chance: () => false }),
  subject: 'client',
  name: (n) => `operation/${n}`,
  range: null,
};
