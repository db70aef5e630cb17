/**
 * The seed of a node's own random numbers, drawn at each boot of a protocol that asks for it.
 */
import { z } from 'zod';
import type { NodeId } from '../../protocol.ts';
import type { Decision } from './decision.ts';

/** Lower seeds occur only in an idle world. There are fewer nodes than this in a plan. */
export const LOWEST_SEED = 1_000_000;

const HIGHEST_SEED = 0xffff_ffff;

export const nodeSeed: Decision<NodeId, number> = {
  draw: ({ stream }) => stream.between(LOWEST_SEED, HIGHEST_SEED),
  /** The place of the node, from which the protocol derives values in the order of the nodes. */
  idle: (node, { nodes }) => nodes.indexOf(node),
  subject: 'node',
  name: (n) => `seed/${n}`,
  range: z.int('must be a whole number from 0 to 4294967295').min(0).max(HIGHEST_SEED),
  describe: (value, { nth, node }) => `node ${node} has the random seed ${Number(value)} after its ${nth} start`,
};
