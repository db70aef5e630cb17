/**
 * Protocols do not promise to survive this. One of the durable records becomes a different valid one, which
 * `System.corrupt` chooses, and the node reads it when it boots next. No checksum shows the change. Nothing
 * happens if no record can change.
 */
import type { FaultType } from './fault-type.ts';
import { target } from './fields.ts';

const fields = { node: target };

export const silentCorruption: FaultType<typeof fields, 'silent-corruption', 'silentCorruption'> = {
  fields,
  inject(world, { node }, nodeOf) {
    const { corrupt } = world.subject;
    if (corrupt !== undefined) world.digest.word(world.process(nodeOf(node)).disk.damage(corrupt));
  },
  describe: ({ node }, words) => `change a synced record on the disk of ${words.node(node)}, with a valid checksum`,
  drawSeries: [
    'silent-corruption',
    (random, at) => random.crashAfter({ at, type: 'silentCorruption', node: random.node() }),
  ],
  fixed: true,
};
