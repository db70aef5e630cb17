/**
 * Drops a message in flight, which is named as in `deliver`.
 */
import { messageName } from '../words.ts';
import type { FaultType } from './fault-type.ts';
import { message } from './fields.ts';

const fields = { message };

export const drop: FaultType<typeof fields> = {
  fields,
  inject: (world, fault) => {
    world.network.drop(fault.message);
  },
  describe: (fault) => `drop ${messageName(fault.message)}`,
  sentence: () => null,
  shownBy: 'undelivered',
  script: (fault) => ['drop', fault.message],
  fixed: true,
};
