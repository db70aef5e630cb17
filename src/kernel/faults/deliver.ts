/**
 * Delivers a message in flight now. `1>2/appendEntries/3` is the third of its kind on that link.
 */
import { messageName } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { message } from './fields.ts';

const fields = { message };

export const deliver: FaultType<typeof fields> = {
  fields,
  inject: (world, fault) => {
    world.network.deliver(fault.message, world.nowUs);
  },
  describe: (fault) => `deliver ${messageName(fault.message)}`,
  sentence: () => null,
  shownBy: 'always',
  script: (fault) => ['deliver', fault.message],
  fixed: true,
};
