/**
 * Ends all faults of links and disks that last: links open, and disks work as at the start. A sync error that
 * has not occurred yet is cancelled.
 */
import type { FaultType } from './fault-type.ts';

export const heal: FaultType = {
  fields: {},
  inject: (world) => {
    world.healFaults();
  },
  describe: () => 'heal all links and disks',
  sentence: () => 'all links and disks heal',
  script: () => ['heal'],
};
